"""Kubeconfig files and credential plugins for the tests of the Kubernetes store."""

import base64
import json

VERSION = "client.authentication.k8s.io/v1"


def encoded(file):
    return base64.b64encode(file.read_bytes()).decode()


def kubeconfig(file, api, user, context="here", **cluster):
    cluster = {"server": api.url, "certificate-authority-data": encoded(api.ca_file)} | cluster
    names = {"cluster": context, "user": context, "namespace": "tenure-test"}
    config = {
        "current-context": context,
        "clusters": [{"name": context, "cluster": cluster}],
        "users": [{"name": context, "user": user}],
        "contexts": [{"name": context, "context": names}],
    }
    file.parent.mkdir(exist_ok=True)
    file.write_text(json.dumps(config))
    return f"kubernetes://?kubeconfig={file}"


def issue(folder, status):
    """Replace what the plugin prints."""
    reply = {"apiVersion": VERSION, "kind": "ExecCredential", "status": status}
    (folder / "status.new").write_text(json.dumps(reply))
    (folder / "status.new").replace(folder / "status")


def plugin(folder, status, script="cat status", **entry):
    """A credential plugin that prints the file `status` and counts its runs in `runs`."""
    issue(folder, status)
    (folder / "plugin").write_text(f"#!/bin/sh\ncd {folder}\necho >> runs\n{script}\n")
    (folder / "plugin").chmod(0o755)
    return {"exec": {"apiVersion": VERSION, "command": "./plugin", **entry}}
