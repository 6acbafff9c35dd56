"""The cluster key file: its format, permissions, derivation and reloading."""

from __future__ import annotations

import logging
import os
import stat

import pytest

from node.cli.entry import main
from node.errors import SettingsError
from node.network.transport.cluster_key import REPLACED_GRACE_S, ClusterKey, derive, hkdf_sha256
from node.network.transport.keys import KeyDirectory, generate
from tests.node.network.zeromq.secure_stage import NEW, OLD, mount_secret
from tests.support.marks import slow_after_first


def secrets_of(key):
    return [each.secret for each in key.keys]


def reloads(key):
    """Poll twice, as a change needs."""
    return any([key.reread(), key.reread()])


def test_hkdf_matches_the_first_test_vector_of_rfc_5869():
    derived = hkdf_sha256(b"\x0b" * 22, bytes(range(13)), bytes(range(0xF0, 0xFA)))
    assert derived.hex() == "3cb25f25faacd57a90434f64d0362f2a2d2d0a90cf1a5a4c5db02d56ecc4c5bf"


def test_the_derivation_never_changes():
    key = derive(OLD)
    assert key.pair.public.hex() == (
        "102b47082cde326aae9719a8a7b73a52849e9f554a21ec0f7671a64eeb94085d"
    )
    assert key.proof_key.hex() == "8994870b6209ee7de7320418654a87a86da3f6cfb4fad9b1c28be5a4537f79f6"
    assert OLD not in repr(key)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (OLD, [OLD]),
        (f"# a comment\nversion 1\n\n  {NEW}\r\n{OLD}\n{NEW}\n", [NEW, OLD]),
        ("q83v+/Ab" * 5 + "xyz=\n", ["q83v+/Ab" * 5 + "xyz="]),
    ],
)
def test_valid_files(tmp_path, text, expected):
    assert secrets_of(ClusterKey(mount_secret(tmp_path, text))) == expected


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("", "no secret"),
        (f"{OLD}\n{NEW[:31]}", r"line 2 \(31 characters\)"),
        (f"{OLD} {NEW}", "without spaces"),
        (OLD * 20, "32 to 512"),
        (f"é{OLD}", "ASCII"),
        (f"version 2\n{OLD}", "only version 1"),
        ("\n".join(f"{OLD}{n}" for n in range(9)), "more than 8"),
    ],
)
def test_an_invalid_file_is_reported_without_its_secrets(tmp_path, text, message):
    with pytest.raises(SettingsError, match=message) as caught:
        ClusterKey(mount_secret(tmp_path, text))
    assert OLD[:20] not in str(caught.value)
    assert NEW[:20] not in str(caught.value)


@pytest.mark.parametrize("value", [OLD, f"{OLD}\n{NEW}", "q83v+/Ab" * 5 + "xyz="])
def test_a_secret_in_place_of_the_path_is_not_shown(value):
    with pytest.raises(SettingsError, match="looks like a secret") as caught:
        ClusterKey(value)
    assert value[:20] not in str(caught.value)


def test_paths_that_are_not_files(tmp_path):
    os.mkfifo(tmp_path / "fifo", 0o600)
    for name, message in (
        ("fifo", "regular file"),
        ("absent", "keygen --cluster-key"),
        ("", "file"),
    ):
        with pytest.raises(SettingsError, match=message):
            ClusterKey(tmp_path / name)


@pytest.mark.parametrize("mode", [0o400, 0o440, 0o600, 0o444, 0o640, 0o644, 0o460])
def test_both_kinds_of_secret_accept_the_same_modes(tmp_path, mode):
    generate(tmp_path / "keys")
    path = mount_secret(tmp_path / "mount", OLD)
    path.chmod(mode)
    (tmp_path / "keys" / "secret").chmod(mode)
    for load, source in ((ClusterKey, path), (KeyDirectory, tmp_path / "keys")):
        if mode in (0o400, 0o440, 0o600):
            load(source)
        else:
            with pytest.raises(SettingsError, match=f"mode {mode:04o}.*defaultMode: 0440"):
                load(source)


def test_the_group_may_read_a_file_of_another_user(tmp_path):
    if os.geteuid() != 0:
        pytest.skip("only root can give a file away")
    path = mount_secret(tmp_path, OLD)
    os.chown(path, 4711, 4711)
    path.chmod(0o640)
    assert secrets_of(ClusterKey(path)) == [OLD]


def test_an_update_of_the_mount_is_loaded(tmp_path):
    key = ClusterKey(mount_secret(tmp_path, OLD))
    for secrets in ([OLD, NEW], [NEW, OLD], [NEW]):
        mount_secret(tmp_path, *secrets)
        assert reloads(key)
        assert secrets_of(key) == secrets
    mount_secret(tmp_path, NEW)
    assert not reloads(key)


@pytest.mark.parametrize("complete", slow_after_first([f"{OLD}\n{NEW}\n", f"{NEW}\n{OLD}\n"]))
def test_a_file_that_is_cut_anywhere_keeps_the_key_in_use(tmp_path, complete):
    path = tmp_path / "key"
    path.touch(0o600)
    for length in range(len(complete)):
        path.write_text(OLD)
        key = ClusterKey(path)
        path.write_text(complete[:length])
        reloads(key)
        assert OLD in secrets_of(key), length


def test_an_invalid_or_missing_file_is_logged_once_and_changes_nothing(tmp_path, caplog):
    now = [1.0]
    path = mount_secret(tmp_path, OLD)
    key = ClusterKey(path, lambda: now[0])
    for damage in (
        lambda: mount_secret(tmp_path, OLD[:40]),
        lambda: mount_secret(tmp_path, "short"),
        lambda: mount_secret(tmp_path, NEW).chmod(0o644),
        lambda: path.resolve().unlink(),
    ):
        caplog.clear()
        damage()
        assert not reloads(key)
        now[0] += REPLACED_GRACE_S
        assert not reloads(key)
        assert [record.levelno for record in caplog.records] == [logging.ERROR]
    assert secrets_of(key) == [OLD]


def test_replacing_all_keys_at_once_keeps_the_old_ones_for_a_while(tmp_path, caplog):
    now = [1.0]
    key = ClusterKey(mount_secret(tmp_path, OLD), lambda: now[0])
    mount_secret(tmp_path, NEW)
    assert reloads(key)
    assert "keeps none of the previous keys" in caplog.text
    now[0] += REPLACED_GRACE_S - 1
    assert not reloads(key)
    assert secrets_of(key) == [NEW, OLD]
    now[0] += 1
    assert key.reread()
    assert secrets_of(key) == [NEW]


def test_keygen_creates_a_private_file_and_never_overwrites_it(tmp_path, capsys):
    path = tmp_path / "cluster.key"
    assert main(["keygen", "--cluster-key", str(path)]) == 0
    (secret,) = secrets_of(ClusterKey(path))
    assert stat.S_IMODE(path.stat().st_mode) == 0o600
    assert secret not in capsys.readouterr().out
    assert main(["keygen", "--cluster-key", str(path)]) == 2
    assert main(["keygen", "--cluster-key", str(tmp_path / "absent" / "key")]) == 2
    assert main(["keygen", "--cluster-key", "-", "--name", "a"]) == 2
    assert main(["keygen", "--cluster-key", "-"]) == 0
    printed = capsys.readouterr().out
    path.write_text(path.read_text() + printed)
    assert secrets_of(ClusterKey(path)) == [secret, printed.strip()]
