#!/bin/sh
# Writes core/member/wire/gen from the .proto files beside this script. Needs protoc and npm; run it after changing a schema
# and commit what it wrote.
set -eu
if [ $# -gt 0 ]; then echo "./flotilla proto takes no arguments" >&2; exit 2; fi
cd "$(dirname "$0")"
plugin=$(mktemp -d)
trap 'rm -rf "$plugin"' EXIT
npm install --silent --no-save --prefix "$plugin" @bufbuild/protoc-gen-es@2.17.0
protoc -I . --plugin="$plugin/node_modules/.bin/protoc-gen-es" --es_out=../gen \
  --es_opt=target=ts,import_extension=ts,erasable_syntax=true ./*.proto
# Descriptors are made when they are first used, and comments that repeat the declaration below them are left out.
perl -0pi -e '
  s#^(import \{.*\} from) "\@bufbuild/protobuf/codegenv2"#$1 "../descriptors.ts"#mg;
  s/^ *\* (?:\@generated from|Describes the|Use `create).*\n//mg;
  s/^ *\*\n(?= *\*\/)//mg;
  s/^ *\/\*\*\n *\*\/\n//mg;
  s/^( *)\/\*\*\n *\* (.*)\n *\*\//$1\/** $2 *\//mg;
  s/(?<=[;,])\n\n(?= )/\n/g;
' ../gen/*.ts
