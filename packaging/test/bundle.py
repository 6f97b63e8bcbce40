"""Prepares one container of the chart's pod for runc, as a kubelet and its runtime would.

usage: bundle.py MANIFESTS IMAGE_CONFIG ROOT VOLUMES CONTAINER >config.json

MANIFESTS is the output of helm template, and ROOT has the image's files. Each volume is a directory
in VOLUMES. An existing one is kept, except for a ConfigMap's. The container gets its own network.
"""

import json
import os
import shutil
import sys
from pathlib import Path

import yaml

MANIFESTS, IMAGE_CONFIG, ROOT, VOLUMES, CONTAINER = sys.argv[1:]
OBJECTS = {
    (each["kind"], each["metadata"]["name"]): each
    for each in yaml.safe_load_all(Path(MANIFESTS).read_text())
    if each
}
(STATEFUL_SET,) = (each["spec"] for each in OBJECTS.values() if each["kind"] == "StatefulSet")
POD = STATEFUL_SET["template"]["spec"]
GROUP = POD["securityContext"]["fsGroup"]


def project(directory, files, mode):
    """Writes the files of a ConfigMap or Secret, each behind a link through ..data."""
    version = directory / "..version"
    version.mkdir()
    (directory / "..data").symlink_to(version.name)
    for name, content in files.items():
        (version / name).write_bytes(content)
        (version / name).chmod(mode)
        (directory / name).symlink_to(f"..data/{name}")


def create_volume(volume):
    directory = Path(VOLUMES, volume["name"])
    if directory.exists():
        if "configMap" not in volume:
            return
        shutil.rmtree(directory)
    directory.mkdir(parents=True)
    os.chown(directory, 0, GROUP)
    directory.chmod(0o2775)
    if "configMap" in volume:
        data = OBJECTS["ConfigMap", volume["configMap"]["name"]]["data"]
        project(directory, {name: text.encode() for name, text in data.items()}, 0o644)
    elif "secret" in volume:
        # Stands in for the Job that generates the keys.
        job = OBJECTS["Job", volume["secret"]["secretName"]]["spec"]["template"]["spec"]
        _, *keys = job["containers"][0]["args"]
        files = {name: os.urandom(32).hex().encode() for name in keys}
        project(directory, files, volume["secret"]["defaultMode"])
    elif "persistentVolumeClaim" in volume:
        (directory / "lost+found").mkdir(mode=0o700)


def mounts(container):
    yield {"destination": "/proc", "type": "proc", "source": "proc"}
    yield {"destination": "/dev", "type": "tmpfs", "source": "tmpfs", "options": ["mode=755"]}
    for kind, path in ("sysfs", "/sys"), ("cgroup", "/sys/fs/cgroup"):
        yield {"destination": path, "type": kind, "source": kind, "options": ["ro"]}
    for mount in container["volumeMounts"]:
        yield {
            "destination": mount["mountPath"],
            "source": str(Path(VOLUMES, mount["name"])),
            "options": ["bind", "ro" if mount.get("readOnly") else "rw"],
        }


def process(container):
    image = json.loads(Path(IMAGE_CONFIG).read_text())["config"]
    variables = dict(each.split("=", 1) for each in image["Env"])
    variables |= {each["name"]: each["value"] for each in container["env"]}
    user = POD["securityContext"]
    assert container["securityContext"]["capabilities"] == {"drop": ["ALL"]}
    return {
        "args": container.get("command", image["Entrypoint"]) + container["args"],
        "env": [f"{name}={value}" for name, value in variables.items()],
        "cwd": image["WorkingDir"],
        "user": {"uid": user["runAsUser"], "gid": user["runAsGroup"], "additionalGids": [GROUP]},
        "capabilities": {},
        "noNewPrivileges": not container["securityContext"]["allowPrivilegeEscalation"],
    }


def main():
    for claim in STATEFUL_SET["volumeClaimTemplates"]:
        create_volume({"name": claim["metadata"]["name"], "persistentVolumeClaim": {}})
    for volume in POD["volumes"]:
        create_volume(volume)
    containers = POD.get("initContainers", []) + POD["containers"]
    (container,) = (each for each in containers if each["name"] == CONTAINER)
    memory_bytes = int(container["resources"]["limits"]["memory"].removesuffix("Gi")) << 30
    bundle = {
        "ociVersion": "1.0.2",
        "hostname": "heliograph-0",
        "root": {"path": ROOT, "readonly": container["securityContext"]["readOnlyRootFilesystem"]},
        "process": process(container),
        "mounts": list(mounts(container)),
        "linux": {
            "namespaces": [{"type": kind} for kind in ("pid", "network", "ipc", "uts", "mount")],
            "resources": {"memory": {"limit": memory_bytes}},
        },
    }
    json.dump(bundle, sys.stdout)


main()
