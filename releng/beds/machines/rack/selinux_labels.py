"""The parts of selinux-machine that run while the policy is enforced. See testdata/machines/selinux.cluster."""
import re

from el9_checks import Checks

BUNDLE = "/root/node1"
INSTALL = f"sh {BUNDLE}/install.sh --yes --force-os --secrets /root/secrets"
COPY = f"sh {BUNDLE}/steps/44-copy-files.sh"
SITE = "/srv/site.d"
PORTS = (7081, 5432)
CONTENT = "httpd_sys_content_t"
# It is not among the policy's customizable types, so restorecon would replace it.
BY_HAND = "httpd_log_t"


def enforce(checks: Checks) -> None:
    checks.expect("SELinux", "Enforcing", checks.run("setenforce 1 && dmesg -C && getenforce").strip())


def expect_types(checks: Checks, when: str, types: dict[str, str]) -> None:
    for path, context in zip(types, checks.run("stat -c %C " + " ".join(types)).split(), strict=True):
        checks.expect(f"{path} {when}", types[path], context.split(":")[2])


def run_twice(checks: Checks, step: str) -> None:
    skipped = ["done already" in checks.run(f"sh {BUNDLE}/steps/16-{step}.sh") for _ in range(2)]
    checks.expect(f"{step} is skipped in its first and second run", [False, True], skipped)


def page(checks: Checks, port: int = PORTS[0]) -> str:
    return checks.attempt(f"busybox wget -qO- http://127.0.0.1:{port}/sub/page")[1].strip()


def denials(checks: Checks) -> set[str]:
    """The types that nginx was refused since the last call."""
    return set(re.findall(r"denied .* scontext=\S+:httpd_t:\S+ tcontext=\w+:\w+:(\w+).* permissive=0",
                          checks.run("sleep 1; dmesg -c")))


def check_install(checks: Checks) -> None:
    """what install.sh, supply.sh and rollback.sh write has the policy's labels"""
    enforce(checks)
    samba = {"/etc/samba": "samba_etc_t", "/etc/samba/smb.conf": "samba_etc_t"}
    checks.run(INSTALL)
    expect_types(checks, "after install.sh",
                 samba | {"/etc/hosts": "net_conf_t", "/etc/nginx/conf.d/site.conf": "httpd_config_t"})
    checks.expect("what restorecon would change", [], checks.run(
        f"cd {BUNDLE}/files && find . -mindepth 1 -printf '/%P\\n' | xargs restorecon -nv").splitlines())
    checks.run(f"sh {BUNDLE}/supply.sh --from /root/kit")
    expect_types(checks, "after supply.sh", dict.fromkeys(["/etc/httpd", "/etc/httpd/front.env"], "httpd_config_t"))
    checks.run(f"echo >> /etc/samba/smb.conf && {INSTALL} --only /etc/samba/smb.conf")
    checks.run(f"rm -r /etc/samba && sh {BUNDLE}/rollback.sh --yes")
    expect_types(checks, "after rollback.sh", samba)


def configure_server(checks: Checks) -> None:
    checks.run(f"[ -e /etc/nginx/conf.d/site.conf ] || {INSTALL}")
    checks.run(f"chcon -t {BY_HAND} {SITE}/by-hand")


def expect_served(checks: Checks, when: str) -> None:
    expect_types(checks, when, {SITE: CONTENT, f"{SITE}/sub/page": CONTENT, f"{SITE}/by-hand": BY_HAND})
    checks.run("systemctl restart nginx")
    checks.expect(f"the answers {when}", ["page", "page"], [page(checks, port) for port in PORTS])
    checks.run("systemctl stop nginx")


def check_server(checks: Checks) -> None:
    """nginx is denied its ports and directory until the steps have run, and they can be repeated"""
    enforce(checks)
    configure_server(checks)
    for port, old_type in zip(PORTS, ("unreserved_port_t", "postgresql_port_t")):
        checks.expect(f"nginx starts before {port} is labeled", False, not checks.attempt("systemctl start nginx")[0])
        checks.expect(f"it was denied {old_type}", True, old_type in denials(checks))
        run_twice(checks, f"selinux-port-{port}")
    checks.run("systemctl start nginx")
    checks.expect("its domain", {"system_u:system_r:httpd_t:s0"}, set(checks.run("ps -o label= -C nginx").split()))
    checks.expect("the page is forbidden before it is labeled", True, "403" in page(checks))
    checks.expect("it was denied var_t", True, "var_t" in denials(checks))
    run_twice(checks, "selinux-files-1")
    expect_served(checks, "after the steps")
    # The runbook has the same commands without the test that skips them.
    typed = checks.run(f"grep -E '^(semanage (port|fcontext)|for type in) ' {BUNDLE}/runbook.md").splitlines()
    checks.expect("the exit codes of the runbook's commands", [0] * 4, [checks.attempt(line)[0] for line in typed])
    expect_served(checks, "after those")


def check_copy(checks: Checks) -> None:
    """44-copy-files.sh keeps the labels onto XFS, from there to ext4, and back"""
    enforce(checks)
    configure_server(checks)
    checks.run(f"set -e; for step in {BUNDLE}/steps/16-selinux-[fp]*; do sh $step; done; systemctl stop nginx")
    for mode, kind in (("first", "xfs"), ("move", "ext4")):
        device = checks.run(f"file=$(mktemp -p /var/tmp) && truncate -s 320M $file && mkfs.{kind} -q $file "
                            "&& losetup --find --show $file").split()[-1]
        checks.run(f"{COPY} {mode} {SITE} {device} {kind}")
        checks.run(f"umount -q {SITE}; mount {device} {SITE}")
        expect_served(checks, f"on {kind}")
    checks.run(f"echo new > {SITE}/new && {COPY} back {SITE} && umount {SITE}")
    expect_types(checks, "after the way back", {f"{SITE}/new": CONTENT})
    expect_served(checks, "after the way back")


def check_modules(checks: Checks) -> None:
    """the steps for DRBD and Samba change the policy once; neither program runs"""
    enforce(checks)
    for step in ("selinux-drbd", "selinux-handlers", "selinux-samba"):
        run_twice(checks, step)
    checks.expect("DRBD's modules", ["clusterwright_drbd", "drbd", "permissive_drbd_t"],
                  checks.run("semodule -l | grep drbd").split())
    checks.expect("Samba's boolean", "on", checks.run("getsebool samba_export_all_rw").split()[-1])
