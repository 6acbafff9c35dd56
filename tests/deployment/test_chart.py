"""The chart's templates, rendered with helm and checked by a real API server."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml

from node import Settings
from node.settings.loader import load_settings
from tests.deployment.release import CHART, CORE, IMAGE, KEY, NAME, NAMESPACE, PASSWORD_FILE, helm
from tests.docs.pages import block, section
from tests.support.containers.pod_files import expand
from tests.support.containers.sandbox import until
from tests.support.servers.apiserver import MANIFEST, ApiServer
from tests.support.servers.controllers import controllers

pytestmark = pytest.mark.deployment

SPREAD, ZONE = "topologySpreadConstraints", "topology.kubernetes.io/zone"
OPENSHIFT, ARGO = "--api-versions=security.openshift.io/v1", "--api-versions=argoproj.io/v1alpha1"
UNGUARDED = {"crashGuard": {"enabled": False}}


@pytest.fixture
def render(tmp_path):
    def objects(*flags: str, **values) -> dict[str, dict]:
        text = helm(tmp_path, "template", NAME, CHART, *flags, values={"image": IMAGE} | values)
        return {key_of(each): each for each in yaml.safe_load_all(text) if each}

    return objects


def key_of(manifest: dict) -> str:
    """The kind of an object, or the only entry of a Secret."""
    return next(iter(manifest["data"])) if manifest["kind"] == "Secret" else manifest["kind"]


def pod_spec(objects: dict[str, dict]) -> dict:
    return objects["Deployment"]["spec"]["template"]["spec"]


def variables(objects: dict[str, dict]) -> dict[str, str]:
    entries = pod_spec(objects)["containers"][0]["env"]
    return {
        each["name"]: expand(each["value"], {"HOME": "/"}) for each in entries if "value" in each
    }


def member_settings(objects: dict[str, dict], folder: Path) -> Settings:
    api = ApiServer(folder)  # never started; its address and files replace those of a pod
    url, rendered = api.store_url(api.admin_token_file, NAMESPACE), variables(objects)
    assert url.startswith(rendered["TENURE_STORE"] + "?")
    return load_settings({"host": "127.0.0.1"}, rendered | {"TENURE_STORE": url})


def test_the_chart_passes_lint(tmp_path) -> None:
    assert "0 chart(s) failed" in helm(tmp_path, "lint", "--strict", CHART, values={"image": IMAGE})


@pytest.mark.parametrize("app", ["app", "shop.actors", "app:setup", "shop.actors:setup", "my-app"])
def test_every_form_of_app_reaches_the_members(render, app) -> None:
    assert variables(render(app=app))["TENURE_APP"] == app


@pytest.mark.parametrize("app", ["", "app:", ":setup", "a:b:c", "app.py", "shop/actors"])
def test_an_app_that_no_member_could_load_is_refused(render, app) -> None:
    with pytest.raises(RuntimeError, match=r"\bapp'?:"):
        render(app=app)


def test_every_value_is_documented() -> None:
    table = section("docs/kubernetes.md", "Values")
    documented = set(re.findall(r"`(\w+)[\w.]*`", "".join(re.findall(r"(?m)^\|[^|]+", table))))
    assert documented == set(yaml.safe_load((CHART / "values.yaml").read_text()))


def test_the_defaults_are_protected_and_unprivileged(render) -> None:
    objects = render()
    assert objects["Role"]["rules"] == [
        {
            "apiGroups": ["coordination.k8s.io"],
            "resources": ["leases"],
            "verbs": ["get", "create", "update", "watch"],
        }
    ]
    rendered = variables(objects)
    assert rendered["TENURE_STORE"] == f"kubernetes://{NAMESPACE}"
    assert rendered["TENURE_CLUSTER_NAME"] == NAME
    assert rendered.keys().isdisjoint({"TENURE_PROTECTION", "TENURE_DOWNING"})


@pytest.mark.parametrize(
    ("values", "level", "strategy"),
    [
        ({}, "downing+lease", "witness-majority"),
        ({"protection": None, "downing": None}, "downing+lease", "witness-majority"),
        ({"protection": "downing"}, "downing", "witness-majority"),
        ({"downing": "keep-majority"}, "downing+lease", "keep-majority"),
    ],
)
def test_one_value_does_not_change_the_other(render, tmp_path, values, level, strategy) -> None:
    """A cluster refuses a pod with another level or strategy, so an upgrade must keep both."""
    settings = member_settings(render(**values), tmp_path)
    assert (settings.protection, settings.downing) == (level, strategy)


@pytest.mark.parametrize("value", [False, True])
def test_a_switch_reaches_the_member(render, tmp_path, value) -> None:
    objects = render(settings={"self_fencing": value, "new_application": value})
    settings = member_settings(objects, tmp_path)
    assert (settings.self_fencing, settings.new_application) == (value, value)


@pytest.mark.parametrize("values", [{}, UNGUARDED], ids=["default", "unguarded"])
def test_a_pod_meets_the_restricted_standard(render, tmp_path, values) -> None:
    labels = {"pod-security.kubernetes.io/enforce": "restricted"}
    objects = render(**values)
    pod = {"metadata": {"name": NAME}, "spec": pod_spec(objects)}
    with ApiServer(tmp_path) as api:
        api.must("POST", "/api/v1/namespaces", {"metadata": {"name": NAMESPACE, "labels": labels}})
        api.must("POST", f"{CORE}/serviceaccounts", objects["ServiceAccount"])
        api.must("POST", f"{CORE}/pods?dryRun=All&fieldValidation=Strict", pod)
        del pod["spec"]["securityContext"]["runAsNonRoot"]
        assert api.call("POST", f"{CORE}/pods?dryRun=All", pod)[0] == 403


@pytest.mark.parametrize("values", [UNGUARDED, {"crashGuard": None}], ids=["off", "older chart"])
def test_a_crash_guard_that_is_off_leaves_no_trace(render, values) -> None:
    objects = render(**values)
    assert "guard" not in str(objects["Deployment"]).lower()


def test_the_default_sidecar_has_the_members_inputs_and_no_probe_or_port(render) -> None:
    objects = render(
        journal={"existingSecret": "database"},
        databasePassword={"existingSecret": "database"},
        service={"port": 8080},
        extraEnv=[{"name": "PGSSLROOTCERT", "value": "/ca/root.crt"}],
        extraVolumeMounts=[{"name": "ca", "mountPath": "/ca"}],
        podAnnotations={"team": "shop"},
    )
    spec = pod_spec(objects)
    (member,), (sidecar,) = spec["containers"], spec["initContainers"]
    shared = {"image", "imagePullPolicy", "env", "volumeMounts", "securityContext"}
    assert {key: sidecar[key] for key in shared} == {key: member[key] for key in shared}
    assert sidecar.keys() - shared == {"name", "args", "restartPolicy", "resources"}
    assert (sidecar["args"][-1], sidecar["restartPolicy"]) == ("crash-guard", "Always")
    mounts = {each["mountPath"]: each["name"] for each in sidecar["volumeMounts"]}
    volumes = {each["name"]: each for each in spec["volumes"]}
    directory = variables(objects)["TENURE_CRASH_GUARD_DIR"]
    assert volumes[mounts[directory]]["emptyDir"]["medium"] == "Memory"
    assert objects["Deployment"]["spec"]["template"]["metadata"]["annotations"] == {
        "kubectl.kubernetes.io/default-container": "member",
        "team": "shop",
    }


@pytest.mark.parametrize("is_enabled", [False, True])
def test_a_guard_directory_of_the_user_replaces_the_charts(render, is_enabled) -> None:
    own = {"name": "TENURE_CRASH_GUARD_DIR", "value": "/run/tenure-guard"}
    mount = {"name": "mine", "mountPath": own["value"]}
    for values in ({"extraEnv": [own]}, {"settings": {"crash_guard_dir": own["value"]}}):
        values |= {"crashGuard": {"enabled": is_enabled}, "extraVolumeMounts": [mount]}
        spec = pod_spec(render(**values))
        containers = spec["containers"] + spec.get("initContainers", [])
        assert len(containers) == 1 + is_enabled
        for container in containers:
            assert [each for each in container["env"] if each["name"] == own["name"]] == [own]
            mounts = container["volumeMounts"]
            assert [each for each in mounts if each["mountPath"] == own["value"]] == [mount]


def test_the_sidecar_has_requests_also_with_the_values_of_an_older_chart(render) -> None:
    def resources(value: dict | None) -> dict:
        objects = render(crashGuard={"resources": value})
        return pod_spec(objects)["initContainers"][0]["resources"]

    default = yaml.safe_load((CHART / "values.yaml").read_text())["crashGuard"]["resources"]
    limits = {"limits": {"memory": "128Mi"}}
    assert resources(None) == default
    assert resources(limits) == default | limits


def test_a_kubernetes_without_sidecars_is_refused(render) -> None:
    """It would run the guard as an init container that never ends."""
    with pytest.raises(RuntimeError, match="requires kubeVersion"):
        render("--kube-version=1.28.9")


def test_the_grace_period_covers_the_drain_and_the_shutdown(render) -> None:
    objects = render(shutdownTimeoutSeconds=90, service={"port": 8080, "drainSeconds": 15})
    assert variables(objects)["TENURE_SHUTDOWN_TIMEOUT_S"] == "90"
    assert pod_spec(objects)["terminationGracePeriodSeconds"] == 90 + 15 + 10


def test_settings_reach_the_member_unchanged(render) -> None:
    settings = {"frame_bytes_max": 2**24, "lease_ttl_s": 7.5, "roles": ["a", "b"], "log": "text"}
    assert variables(render(settings=settings, clusterName='$(HOME): "x"')).items() >= {
        ("TENURE_FRAME_BYTES_MAX", "16777216"),
        ("TENURE_LEASE_TTL_S", "7.5"),
        ("TENURE_ROLES", "a,b"),
        ("TENURE_LOG", "text"),
        ("TENURE_CLUSTER_NAME", '$(HOME): "x"'),
    }


def test_an_unusual_cluster_name_is_also_a_flag(render) -> None:
    spec = pod_spec(render(clusterName="$(HOME) x", crashGuard={"enabled": True}))
    for container in (spec["containers"][0], spec["initContainers"][0]):
        assert container["args"][-1] == "--cluster-name=$$(HOME) x"
    assert pod_spec(render(clusterName="shop"))["containers"][0]["args"][-1] == "1"


def test_the_documented_values_select_postgresql(render, tmp_path) -> None:
    values = yaml.safe_load(block("docs/kubernetes.md", "postgresql"))
    rendered = variables(render(**values))
    assert rendered["TENURE_STORE"] == values["settings"]["store"]
    (password := tmp_path / "password").write_text("secret")
    url = rendered["TENURE_STORE"].replace(PASSWORD_FILE, str(password))
    settings = load_settings({"host": "127.0.0.1"}, rendered | {"TENURE_STORE": url})
    assert settings.lease == settings.journal == url


@pytest.mark.parametrize("example", ["journal", "postgresql"])
def test_the_documented_urls_name_the_mounted_password(example) -> None:
    """The tests of rollouts log in with this file."""
    assert f"password_file={PASSWORD_FILE}" in block("docs/kubernetes.md", example)


@pytest.mark.parametrize(
    ("values", "bound"),
    [
        ({}, "0.0.0.0"),
        ({"settings": {"http": "[::]:8550"}}, "::"),
        ({"settings": {"bind_host": "::"}}, "::"),
        ({"extraEnv": [{"name": "TENURE_BIND_HOST", "value": "$(TENURE_HOST)"}]}, "$(TENURE_HOST)"),
    ],
)
def test_members_bind_every_address_unless_the_user_names_one(render, values, bound) -> None:
    entries = pod_spec(render(**values))["containers"][0]["env"]
    assert [each["value"] for each in entries if each["name"] == "TENURE_BIND_HOST"] == [bound]


@pytest.mark.parametrize(
    ("flags", "values", "user"),
    [
        ([], {}, 10001),
        ([], {"userId": None, "databasePassword": None}, 10001),  # an older chart's reused values
        ([], {"userId": "assigned"}, None),
        ([OPENSHIFT], {}, None),
        ([OPENSHIFT], {"userId": 1000660000}, 1000660000),
    ],
)
def test_the_platform_can_assign_the_user(render, flags, values, user) -> None:
    context = pod_spec(render(*flags, **values))["securityContext"]
    assert [context.get(key) for key in ("runAsUser", "runAsGroup", "fsGroup")] == [user] * 3
    assert context["runAsNonRoot"]


def test_argo_cd_gets_no_random_secret_to_apply(render) -> None:
    key, token = {"clusterKey": {"existingSecret": "a"}}, {"httpToken": {"existingSecret": "b"}}
    assert render(ARGO, **key, **token) == render(ARGO, **key, **token)
    for values in ({}, key, token):
        with pytest.raises(RuntimeError, match=r"clusterKey.existingSecret.*httpToken"):
            render(ARGO, **values)
    objects = render()
    for entry in ("cluster.key", "token"):
        assert objects[entry]["metadata"]["annotations"]["argocd.argoproj.io/hook"] == "Skip"


def test_helm_itself_creates_the_secrets_in_a_cluster_with_argos_api(tmp_path) -> None:
    schema = {"openAPIV3Schema": {"type": "object"}}
    definition = {
        "metadata": {"name": "applications.argoproj.io"},
        "spec": {
            "group": "argoproj.io",
            "scope": "Namespaced",
            "names": {"plural": "applications", "kind": "Application"},
            "versions": [{"name": "v1alpha1", "served": True, "storage": True, "schema": schema}],
        },
    }
    with ApiServer(tmp_path) as api, controllers(api, tmp_path):
        api.must("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", definition)
        until("Argo's API", lambda: "argoproj.io/v1alpha1" in str(api.must("GET", "/apis")))
        helm(tmp_path, "install", "--create-namespace", NAME, CHART, values={"image": IMAGE})
        assert api.must("GET", KEY)["data"]["cluster.key"]


def test_the_strategy_store_needs_no_other_value_or_verb(render, tmp_path) -> None:
    """The strategy's tests on Kubernetes run with the role of `MANIFEST`."""
    objects = render(downing="store", replicas=2)
    assert str(member_settings(objects, tmp_path).strategy()) == "store"
    (role,) = (each for each in yaml.safe_load_all(MANIFEST.read_text()) if each["kind"] == "Role")
    assert objects["Role"]["rules"] == role["rules"]


def test_a_numeric_tag_keeps_its_digits(render) -> None:
    (container,) = pod_spec(render(image=IMAGE | {"tag": 20260101}))["containers"]
    assert container["image"] == f"{IMAGE['repository']}:20260101"


def test_a_digest_can_replace_the_tag(render) -> None:
    digest = "sha256:" + "ab" * 32
    (container,) = pod_spec(render(image=IMAGE | {"tag": digest}))["containers"]
    assert container["image"] == f"{IMAGE['repository']}@{digest}"


@pytest.mark.parametrize("port", [8550, 9000, 25520])
def test_the_probes_and_the_service_reach_their_ports(render, port) -> None:
    objects = render(settings={"http": "[::]:9000"}, service={"port": port})
    (container,) = pod_spec(objects)["containers"]
    ports = {each["name"]: each["containerPort"] for each in container["ports"]}
    assert len(set(ports.values())) == len(container["ports"])
    for probe in ("startupProbe", "readinessProbe", "livenessProbe"):
        assert ports[container[probe]["httpGet"]["port"]] == 9000
    assert ports[objects["Service"]["spec"]["ports"][0]["targetPort"]] == port


@pytest.mark.parametrize("has_journal", [False, True])
def test_the_notes_mention_only_a_journal_that_is_missing(tmp_path, has_journal) -> None:
    values = yaml.safe_load(block("docs/kubernetes.md", "postgresql")) if has_journal else {}
    values["image"] = IMAGE
    notes = helm(tmp_path, "install", "--dry-run=client", NAME, CHART, values=values)
    assert ("No journal is configured" in notes) != has_journal


@pytest.mark.parametrize(
    ("value", "entry", "variable"),
    [
        ("clusterKey", "cluster.key", "TENURE_CLUSTER_KEY"),
        ("httpToken", "token", "TENURE_HTTP_TOKEN_FILE"),
    ],
)
def test_a_secret_is_random_unless_one_is_named(render, value, entry, variable) -> None:
    def mounted(objects: dict[str, dict]) -> str:
        spec, path = pod_spec(objects), variables(objects)[variable]
        mounts = spec["containers"][0]["volumeMounts"]
        (name,) = (each["name"] for each in mounts if f"{each['mountPath']}/{entry}" == path)
        return next(
            each["secret"]["secretName"] for each in spec["volumes"] if each["name"] == name
        )

    first, named = render(), render(**{value: {"existingSecret": "mine"}})
    assert first[entry]["data"] != render()[entry]["data"]
    assert mounted(first) == first[entry]["metadata"]["name"]
    assert (entry in named, mounted(named)) == (False, "mine")


def test_a_token_file_of_the_user_replaces_the_charts(render) -> None:
    own = {"name": "TENURE_HTTP_TOKEN_FILE", "value": "/mine"}
    for values in ({"extraEnv": [own]}, {"settings": {"http_token_file": "/mine"}}):
        entries = pod_spec(render(**values))["containers"][0]["env"]
        assert [each for each in entries if each["name"] == own["name"]] == [own]


def test_pods_spread_over_zones_and_nodes(render) -> None:
    zone = {"topologyKey": ZONE, "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}
    objects = render()
    selector, spec = objects["Deployment"]["spec"]["selector"], pod_spec(objects)
    spread = {each["topologyKey"]: each["labelSelector"] for each in spec[SPREAD]}
    assert spread == {ZONE: selector, "kubernetes.io/hostname": selector}
    assert list(spec["affinity"]) == ["podAntiAffinity"]

    other = zone | {"labelSelector": {"matchLabels": {"tier": "actors"}}}
    spec = pod_spec(render(**{SPREAD: [zone, other]}, affinity={"podAntiAffinity": {}}))
    counted = {"labelSelector": selector, "matchLabelKeys": ["pod-template-hash"]}
    assert spec[SPREAD] == [zone | counted, other]
    assert spec["affinity"] == {"podAntiAffinity": {}}


def test_an_upgrade_keeps_the_replicas_of_an_autoscaler_and_the_secrets(tmp_path) -> None:
    scale = f"/apis/apps/v1/namespaces/{NAMESPACE}/deployments/{NAME}/scale"
    with ApiServer(tmp_path) as api, controllers(api, tmp_path):

        def apply(tag: str, **values) -> tuple[int, dict]:
            values["image"] = IMAGE | {"tag": tag}
            helm(tmp_path, "upgrade", "--install", NAME, CHART, values=values)
            token = api.must("GET", f"{CORE}/secrets/{NAME}-http-token")["data"]
            return api.must("GET", scale)["spec"].get("replicas", 0), token

        api.must("POST", "/api/v1/namespaces", {"metadata": {"name": NAMESPACE}})
        replicas, token = apply("1", replicas=0)
        assert replicas == 0
        for count in (8, 5):
            api.must("PATCH", f"{scale}?fieldManager=autoscaler", {"spec": {"replicas": count}})
            assert apply(f"v{count}", replicas=None) == (count, token)


def test_the_notes_and_the_guide_derive_the_client_key_alike(tmp_path) -> None:
    notes = helm(tmp_path, "install", "--dry-run=client", NAME, CHART, values={"image": IMAGE})
    command = block("docs/kubernetes.md", "client-key").replace("space shop", f"space {NAMESPACE}")
    assert " ".join(command.split()) in " ".join(notes.split())


@pytest.mark.parametrize(
    ("values", "named"),
    [
        ({"image": {}}, "image.repository"),
        ({"replicaCount": 5}, "replicaCount"),
        ({"protection": "none"}, "protection"),
        ({"settings": {"shutdown_timeout_s": 600}}, "settings.shutdown_timeout_s"),
        ({"settings": {"journal": "postgresql://app:password@db/app"}}, "settings.journal"),
        ({"settings": {"lease-ttl-s": 5}}, "lease-ttl-s"),
        ({"settings": {"http": "127.0.0.1:8550"}}, "settings.http"),
        ({"settings": {"http_token_file": ""}}, "settings.http_token_file"),
        ({"crashGuard": {"enabled": "false"}}, "crashGuard"),
        ({"crashGuard": {"enable": True}}, "crashGuard"),
        ({"userId": 0}, "userId"),
        ({"userId": "tenure"}, "userId"),
        ({"downing": "none"}, "downing=none"),
        ({"podLabels": {"app.kubernetes.io/name": "shop"}}, "app.kubernetes.io/name"),
        ({"podAnnotations": {"prometheus.io/port": 8550}}, "podAnnotations"),
    ],
)
def test_a_wrong_value_is_named(render, values, named) -> None:
    with pytest.raises(RuntimeError, match=re.escape(named)):
        render(**values)
