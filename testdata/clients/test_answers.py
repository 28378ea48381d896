"""The client check's scripts against real servers on loopback. ClientCheckTest runs this."""
import contextlib
import pathlib
import socket
import ssl
import subprocess
import tempfile
import threading
import unittest
from unittest import mock

from client_answers import judged
from client_certificates import certificate_fault
from client_main import is_here
from client_ports import owners, ports_of, read_roots, sites_of


@contextlib.contextmanager
def server(reply, certificate=None):
    """Yields its port, and what its clients have sent. A number is an HTTP status, and bytes are a greeting."""
    received = []
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    if certificate:
        context.load_cert_chain(certificate)

    def serve():
        while True:
            try:
                connection = listener.accept()[0]
            except OSError:
                return
            with contextlib.suppress(OSError), connection:
                with context.wrap_socket(connection, server_side=True) if certificate else connection as client:
                    if reply == "closes":
                        continue
                    if isinstance(reply, bytes):
                        client.sendall(reply)
                    received.append(client.recv(4096))
                    if isinstance(reply, int):
                        client.sendall(b"HTTP/1.1 %d Words\r\n\r\n" % reply)
                    if callable(reply):
                        client.sendall(reply(listener.getsockname()[1]).encode())
                    if isinstance(reply, dict):
                        client.sendall(b"HTTP/1.1 %d Words\r\n\r\n" % reply[b"shop." in received[-1]])
                    if reply == "by name":
                        client.sendall(b"HTTP/1.1 %d Words\r\n\r\n" % (200 if b"shop." in received[-1] else 503))

    with socket.create_server(("127.0.0.1", 0)) as listener:
        thread = threading.Thread(target=serve)
        thread.start()
        try:
            yield listener.getsockname()[1], received
        finally:
            listener.shutdown(socket.SHUT_RDWR)
            thread.join()


def ask(port, program, before=None):
    return judged({"address": "127.0.0.1", "port": port, "program": program, "before": before},
                  {"connectSeconds": 20, "nodes": ["node1", "node2"]})


def compare(program, old, new):
    with server(*old) as (port, _):
        before = ask(port, program)["answer"]
    with server(*new) as (port, _):
        return ask(port, program, before)


class Answers(unittest.TestCase):
    def test_a_web_server_must_keep_its_class_of_status(self):
        for old, new, is_fault in ((200, 302, False), (401, 404, False), (404, 200, False), (200, 403, True),
                                   (200, 502, True), (403, 500, True), (200, "closes", True)):
            with self.subTest(old=old, new=new):
                self.assertEqual(is_fault, bool(compare("apache2", [old], [new])["fault"]))

    def test_a_redirect_to_itself_or_a_listing_is_worse_than_a_page(self):
        def redirect(target):
            return lambda port: f"HTTP/1.1 301 x\r\nLocation: {target.format(port)}\r\n\r\n"

        def listing(_):
            return "HTTP/1.1 200 x\r\n\r\n<html><head><title>Index of /</title>"

        for reply in (redirect("http://127.0.0.1:{}/"), redirect("/"), listing):
            self.assertNotEqual("", compare("apache2", [200], [reply])["fault"])
            result = compare("apache2", [reply], [reply])
            self.assertEqual(("", ""), (result["fault"], result["flaw"]))
        for target in ("https://127.0.0.1:{}/", "/login"):
            self.assertEqual("", compare("apache2", [200], [redirect(target)])["fault"])

    def test_a_server_that_has_hung_may_greet_again(self):
        self.assertEqual("", compare("orders", [None], [b"ok\n"])["fault"])

    def test_a_proxy_is_asked_for_its_sites_only_if_it_has_no_server_for_others(self):
        settings = """frontend shop
              bind 192.0.2.1:80
              acl blog hdr(host) -i blog.example.org  # not old.example.org
              acl apex hdr(host) -i example.org
              http-request redirect prefix https://shop.example.org if apex
              use_backend blog if blog
              use_backend shop if { req.hdr(Host) -f /hosts } { src 10.0.0.1 }
            frontend other
              bind :8080
              use_backend shop if { hdr(host) -i other.example.org }
              default_backend shop
            """
        files = {"/proc/1/cmdline": "haproxy\0-f\0/cfg\0", "/cfg": settings, "/hosts": "shop.example.org\n"}
        self.assertEqual("", read_roots("/dev/zero"))
        with tempfile.NamedTemporaryFile("w", dir="/tmp") as anybodys:
            print(settings, file=anybodys, flush=True)
            self.assertEqual("", read_roots(anybodys.name))
        self.assertIn("root:", read_roots("/etc/passwd"))
        with mock.patch("client_ports.read", files.get), mock.patch("client_ports.read_roots", files.get):
            self.assertEqual(([], ["blog.example.org", "shop.example.org"]), (sites_of("1", 8080), sites_of("1", 80)))
            sites = sites_of("1", 80)
        with server("by name") as (port, _):
            target = {"address": "127.0.0.1", "port": port, "program": "apache2", "sites": sites}
            request = {"connectSeconds": 20, "nodes": []}
            first = judged(target, request)
            self.assertEqual(("", "shop.example.org"), (first["flaw"], first["answer"]["site"]))
            self.assertEqual("", judged({**target, "before": first["answer"]}, request)["fault"])
            for before in ({**first["answer"], "site": "blog.example.org"}, {**first["answer"], "site": None}):
                self.assertIn("503", judged({**target, "before": before}, request)["fault"])

    def test_a_site_is_asked_by_its_name_whatever_the_address_gives(self):
        statuses = {False: 503, True: 200}
        with server(statuses) as (port, _):
            target = {"address": "127.0.0.1", "port": port, "program": "apache2", "sites": ["shop.example.org"]}
            request = {"connectSeconds": 20, "nodes": []}
            before = judged(target, request)["answer"]
            statuses[True] = 503
            marks = judged({**target, "before": before}, request)["marks"]
            for bare, named in ((403, 200), (404, 200), (200, 503), (302, 503)):
                statuses.update({False: bare, True: named})
                self.assertEqual(named == 503, bool(judged({**target, "before": before}, request)["fault"]))
                self.assertEqual(named == 503, bool(judged({**target, "failed": marks}, request)["flaw"]))

    def test_another_error_does_not_end_a_failure(self):
        def after(first, second):
            with server(lambda _: f"HTTP/1.1 {statuses[-1]} x\r\n\r\n") as (port, _):
                statuses.append(200)
                before = ask(port, "apache2")["answer"]
                statuses.append(first)
                marks = ask(port, "apache2", before)["marks"]
                statuses.append(second)
                return judged({"address": "127.0.0.1", "port": port, "program": "apache2", "failed": marks},
                              {"connectSeconds": 20, "nodes": []})

        statuses = []
        for first, second, lasts in ((404, 403, True), (502, 404, True), (404, 302, False), (502, 200, False)):
            result = after(first, second)
            self.assertEqual((lasts, lasts), (bool(result["flaw"]), bool(result["marks"])))

    def test_an_error_that_was_there_before_is_no_fault_and_no_pass(self):
        result = compare("apache2", [503], [503])
        self.assertEqual(("", "answers with HTTP status 503"), (result["fault"], result["flaw"]))

    @mock.patch("client_greetings.LATE_GREETING_SECONDS", 0.1)
    def test_an_unknown_server_is_sent_nothing_even_behind_a_proxy(self):
        for program in ("orders", "haproxy"):
            with server(None) as (port, received):
                self.assertEqual("", ask(port, program, ask(port, program)["answer"])["fault"])
            self.assertEqual({b""}, set(received))

    def test_a_proxy_without_a_backend_closes_the_connection(self):
        before = {"error": "", "greeting": "greets", "certificate": None, "status": 0}
        with server("closes") as (port, _):
            self.assertEqual("closes each connection at once", ask(port, "haproxy", before)["fault"])
        with server(b"220 ready\r\n") as (port, _):
            self.assertEqual("", ask(port, "haproxy", before)["fault"])
        self.assertEqual("refuses connections", ask(port, "haproxy", before)["fault"])


class Certificates(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        scratch = tempfile.TemporaryDirectory()
        cls.addClassCleanup(scratch.cleanup)
        cls.folder = pathlib.Path(scratch.name)
        cls.openssl("ecparam -genkey -name prime256v1 -out key")
        cls.openssl("req -x509 -key key -subj /CN=issuer -out issuer")
        cls.openssl("req -new -key key -subj /CN=shop.example -out request")

    @classmethod
    def openssl(cls, words):
        return subprocess.run(["openssl", *words.split()], cwd=cls.folder, check=True, capture_output=True).stdout

    def certificate(self, names="shop.example", days=30, signer="-CA issuer -CAkey key -set_serial 2"):
        (self.folder / "names").write_text("subjectAltName=" + ",".join("DNS:" + name for name in names.split()))
        text = self.openssl(f"x509 -req -in request -days {days} -extfile names {signer}")
        file = self.folder / f"{len(list(self.folder.iterdir()))}.pem"
        file.write_bytes(text + (self.folder / "key").read_bytes())
        return file

    def fault(self, old, new):
        return compare("apache2", [200, old], [200, new])["fault"]

    def test_another_good_certificate_is_no_fault(self):
        self.assertEqual("", self.fault(self.certificate(), self.certificate(days=90)))
        self.assertEqual("", self.fault(self.certificate(), self.certificate("*.example")))
        self.assertEqual("", self.fault(self.certificate("shop.example node1.example"),
                                        self.certificate("shop.example node2.example")))

    def test_a_proxy_that_goes_by_the_host_name_is_asked_for_that_of_its_certificate(self):
        with server("by name", self.certificate()) as (port, _):
            self.assertEqual(200, ask(port, "apache2")["answer"]["status"])

    def test_a_worse_one_is_named(self):
        self.assertIn("expired on", self.fault(self.certificate(), self.certificate(days=-1)))
        self.assertIn("lacks the name shop.example", self.fault(self.certificate(), self.certificate("old.example")))
        self.assertIn("self-signed", self.fault(self.certificate(), self.certificate(signer="-signkey key")))
        self.assertIn("no longer offers TLS", self.fault(self.certificate(), None))

    def test_a_shorter_chain_is_worse_although_the_issuer_is_unknown(self):
        self.openssl("req -x509 -key key -subj /CN=middle -CA issuer -CAkey key -out middle")
        short = self.certificate(signer="-CA middle -CAkey key -set_serial 3")
        whole, rooted = self.folder / "whole", self.folder / "rooted"
        whole.write_bytes(short.read_bytes() + (self.folder / "middle").read_bytes())
        rooted.write_bytes(whole.read_bytes() + (self.folder / "issuer").read_bytes())
        for python in (contextlib.nullcontext(), mock.patch("client_certificates.sent_chain", lambda secure: [])):
            with python:
                self.assertIn("shorter certificate chain", self.fault(whole, short))
                self.assertEqual(("", ""), (self.fault(short, whole), self.fault(rooted, whole)))

    def test_a_shorter_chain_does_no_harm_if_both_are_trusted(self):
        whole = {"flaw": "", "isSelfSigned": False, "names": [], "isTrusted": True, "chain": 3}
        self.assertEqual("", certificate_fault(whole, {**whole, "chain": 2}, []))


class Ports(unittest.TestCase):
    def ports(self, *listeners, is_only_addresses=False):
        service = {"name": "shop", "addresses": ["192.0.2.50"], "isOnlyAddresses": is_only_addresses, "known": [6379]}
        fields = ("address", "port", "program", "unit", "owners")
        found = ports_of(service, [dict(zip(fields, each)) for each in listeners], [22, 25])
        return [(one["port"], one["mayStay"]) for one in found]

    def test_the_ports_of_the_node_and_of_other_services_are_left_alone(self):
        self.assertEqual([(80, False)], self.ports(
            ("*", 80, "nginx", "nginx", ["shop"]), ("*", 22, "sshd", "ssh", []), ("*", 9100, "exporter", "metrics", []),
            ("*", 3306, "mariadbd", "mariadb", ["db"]), ("127.0.0.1", 8404, "nginx", "nginx", [])))

    def test_a_port_that_has_moved_with_the_service_before_is_its_own(self):
        self.assertEqual([(6379, False)], self.ports(("*", 6379, "redis-server", "redis-server", [])))

    def test_a_port_for_replication_is_no_clients(self):
        self.assertEqual([(3306, False)], self.ports(
            ("192.0.2.50", 3306, "haproxy", "haproxy", ["shop"]), ("*", 4567, "mariadbd", "pacemaker", []),
            ("*", 4444, "socat", "pacemaker", [])))
        self.assertEqual([(4567, False), (6379, False)], self.ports(
            ("*", 4567, "ruby", "shop", ["shop"]), ("*", 6379, "redis-server", "redis", ["shop"]),
            ("*", 16379, "redis-server", "redis", ["shop"])))

    def test_the_port_of_another_resource_is_not_even_doubtful(self):
        service = {"name": "shop", "units": [], "ids": ["web"], "paths": []}
        with mock.patch("client_ports.read", lambda path: "OCF_RESOURCE_INSTANCE=db:0\0"):
            found = owners([service], "*", "2")
        self.assertEqual([], self.ports(("*", 14567, "mariadbd", "pacemaker", found)))

    def test_a_secondary_address_has_not_left(self):
        self.assertTrue(is_here("127.0.10.8"))

    def test_a_port_of_the_kernel_counts_only_if_it_leaves_with_the_service(self):
        self.assertEqual([(2049, True)], self.ports(("*", 2049, "", "", []), ("*", 111, "rpcbind", "rpcbind", [])))

    def test_a_bare_address_leads_to_a_clone(self):
        self.assertEqual([(80, False)], self.ports(("*", 80, "apache2", "pacemaker", ["the resource web"]),
                                                   is_only_addresses=True))

    def test_a_bare_address_leads_to_the_servers_of_every_node(self):
        self.assertEqual([(25, False), (443, False)], self.ports(
            ("*", 443, "haproxy", "haproxy", []), ("*", 22, "sshd", "ssh", []), ("*", 25, "master", "postfix", []),
            ("*", 9102, "bacula-fd", "bacula-fd", []), is_only_addresses=True))
