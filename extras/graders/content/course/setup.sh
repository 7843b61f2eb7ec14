#!/bin/sh
# Gradescope runs this once, as root, when the autograder is built. PACKAGE is Flotilla's git URL or package file.
set -e
apt-get update
# On Ubuntu 22.04, golang-go is Go 1.18, which is too old. Take the newest release that the image offers.
go=$(apt-cache search --names-only '^golang-1\.[0-9]+-go$' | cut -d- -f2 | sort -V | tail -n 1)
apt-get install -y nodejs npm "golang-$go-go"
ln -sf "/usr/lib/go-$go/bin/go" /usr/local/bin/go
npm install -g node@26 npm@11 # Ubuntu's own are too old for Flotilla.
hash -r
packed=$(mktemp -d)
npm pack --quiet --allow-git=all --pack-destination "$packed" PACKAGE
npm install -g "$packed"/*.tgz
