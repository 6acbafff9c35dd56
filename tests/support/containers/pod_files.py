"""Resolve a Pod's environment and volumes through the API server, as a kubelet does."""

from __future__ import annotations

import base64
import functools
import os
import re
import uuid
from pathlib import Path

from tests.support.containers.sandbox import Mount
from tests.support.servers.apiserver import ApiServer


class PodFiles:
    """The inputs of a Pod's only container. Its volumes are created in `folder`."""

    def __init__(self, api: ApiServer, pod: dict, folder: Path) -> None:
        self._api = api
        self._pod = pod
        self._folder = folder
        self._namespace = pod["metadata"]["namespace"]
        (self._container,) = pod["spec"]["containers"]
        self._volumes = {volume["name"]: volume for volume in pod["spec"]["volumes"]}
        self._group = pod["spec"]["securityContext"].get("fsGroup", 0)
        self._written: dict[str, dict[str, bytes]] = {}

    def environment(self) -> dict[str, str]:
        """Return the container's variables, with `$(NAME)` expanded."""
        values = {
            "KUBERNETES_SERVICE_HOST": self._api.address,
            "KUBERNETES_SERVICE_PORT": str(self._api.port),
        }
        for variable in self._container["env"]:
            match variable.get("valueFrom"):
                case None:
                    value = expand(variable.get("value", ""), values)
                case {"fieldRef": reference}:
                    value = self._field(reference)
                case {"secretKeyRef": reference}:
                    value = self._secret(reference["name"])[reference["key"]].decode()
                case other:
                    raise NotImplementedError(other)
            values[variable["name"]] = value
        return values

    def mounts(self) -> dict[str, Mount]:
        """Create the volumes, and return them by their paths in the container."""
        mounts = {}
        for mount in self._container["volumeMounts"]:
            assert "subPath" not in mount
            volume = self._volumes[mount["name"]]
            if "hostPath" in volume:
                folder = Path(volume["hostPath"]["path"])
            else:
                folder = self._folder / volume["name"]
                folder.mkdir()
                folder.chmod(0o777)
                if "emptyDir" not in volume:
                    self._write(volume)
            mounts[mount["mountPath"]] = Mount(folder, mount.get("readOnly", False))
        return mounts

    def refresh_secrets(self) -> None:
        """Pass changed Secrets on to their volumes."""
        for volume in self._volumes.values():
            if "secret" in volume:
                self._write(volume)

    def _write(self, volume: dict) -> None:
        """Replace all files at once, by switching the link `..data` to a new folder."""
        if source := volume.get("secret"):
            files = self._secret(source["secretName"])
        else:
            source = volume["projected"]
            files = dict(self._projected(each) for each in source["sources"])
        if files == self._written.get(volume["name"]):
            return
        self._written[volume["name"]] = files
        folder = self._folder / volume["name"]
        version = folder / f"..{uuid.uuid4().hex}"
        version.mkdir()
        version.chmod(0o755)
        for name, content in files.items():
            (version / name).write_bytes(content)
            (version / name).chmod(source["defaultMode"] | (0o440 if self._group else 0))
            os.chown(version / name, 0, self._group)
            if not (folder / name).is_symlink():
                (folder / name).symlink_to(f"..data/{name}")
        (folder / "..next").symlink_to(version.name)
        (folder / "..next").replace(folder / "..data")

    def _projected(self, source: dict) -> tuple[str, bytes]:
        match source:
            case {"serviceAccountToken": {"path": path}}:
                account = self._pod["spec"]["serviceAccountName"]
                return path, self._api.service_token(self._namespace, account).encode()
            case {"configMap": {"name": name, "items": [item]}}:
                return item["path"], self._data("configmaps", name)[item["key"]].encode()
            case {"downwardAPI": {"items": [item]}}:
                return item["path"], self._field(item["fieldRef"]).encode()
        raise NotImplementedError(source)

    def _field(self, reference: dict) -> str:
        return functools.reduce(dict.__getitem__, reference["fieldPath"].split("."), self._pod)

    def _secret(self, name: str) -> dict[str, bytes]:
        return {key: base64.b64decode(text) for key, text in self._data("secrets", name).items()}

    def _data(self, kind: str, name: str) -> dict[str, str]:
        return self._api.must("GET", f"/api/v1/namespaces/{self._namespace}/{kind}/{name}")["data"]


def expand(text: str, values: dict[str, str]) -> str:
    """Replace `$(NAME)` if the name is known, and `$$` with `$`."""
    return re.sub(
        r"\$\$|\$\((\w+)\)", lambda found: values.get(found[1], found[0]) if found[1] else "$", text
    )
