"""Classroom 50 runs this for each submission, and reads result.json. PACKAGE is Flotilla's git URL or package file."""

import json
import os
import subprocess
from pathlib import Path

INSTALL = """set -e
packed=$(mktemp -d)
npm pack --quiet --allow-git=all --pack-destination "$packed" PACKAGE
npm install --global "$packed"/*.tgz"""
subprocess.run(INSTALL, shell=True, check=True)
# As root, the judge can keep the hand-in from this folder and from the network.
AS_ROOT = [] if os.geteuid() == 0 else ["sudo", "--preserve-env", "env", f"PATH={os.environ['PATH']}"]
# Classroom 50 stops a job after 15 minutes, the installation included.
CHECK = ["flotilla", "check", "--minutes", "10", "--format", "classroom50"]
grade = subprocess.run([*AS_ROOT, *CHECK], stdout=subprocess.PIPE, check=True)
Path("result.json").unlink(missing_ok=True)
Path("result.json").write_bytes(grade.stdout)
# Without this file, the student's page shows only names and scores. Indented lines are not read as Markdown.
lines = []
for test in json.loads(grade.stdout)["tests"]:
    lines += [f"### {test['test-name']}: {test['score']} of {test['max-score']}", ""]
    lines += [f"    {line}" for line in test["output"].splitlines()] + [""]
Path("release-body.md").unlink(missing_ok=True)
Path("release-body.md").write_text("\n".join(lines), encoding="utf-8")
