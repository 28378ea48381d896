package org.clusterwright.tests.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.cli.Main;
import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.core.editing.start.Question;
import org.clusterwright.core.editing.start.SimilarDesign;
import org.clusterwright.core.editing.start.Template;
import org.clusterwright.core.output.compare.SiteConflicts;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class NewDesignTest {
	/** What the files in examples/ answer besides their template. */
	private static final Map<Template, String> EXAMPLES = Map.ofEntries(
			Map.entry(Template.GUESTS, "second-link=storage"),
			Map.entry(Template.GFS2, "disk=uefi size=4TB"),
			Map.entry(Template.NFS, "networks=2"),
			Map.entry(Template.POSTGRESQL, "stack=debian12 networks=2"),
			Map.entry(Template.MARIADB, "storage=san wwid=3600a098038303053453f463045727a6b"),
			Map.entry(Template.APACHE, "stack=debian12 networks=2 net.lan.on=nic second-link=lan"),
			Map.entry(Template.CUSTOM, "stack=debian13 networks=2 service=cache unit=redis-server mountpoint=/var/lib/redis allowed=192.168.10.0/24"),
			Map.entry(Template.HAPROXY, "stack=debian12 networks=2 net.lan.on=nic second-link=lan timezone=Europe/Berlin"),
			Map.entry(Template.SERVICE, "stack=debian12 net.lan.on=nic"),
			Map.entry(Template.ISCSI, "networks=2 allowed=192.168.10.0/24"),
			Map.entry(Template.DRBD_QUORUM, "guests=3 networks=2"),
			Map.entry(Template.QNETD, "stack=debian12 workload=nfs networks=2"));

	/** Answers as KEY=VALUE words, with two PDUs and all MAC addresses unless they say otherwise. */
	private static Map<String, String> answers(String words) {
		Map<String, String> answers = new HashMap<>(Map.of("pdus", "2"));
		Stream.of(words.split(" +")).map(w -> w.split("=", 2)).forEach(w -> answers.put(w[0], w[1]));
		List<String> macs = new NewDesign(answers).questions().stream().map(Question::id).filter(id -> id.endsWith(".mac")).toList();
		macs.forEach(id -> answers.putIfAbsent(id, "00:00:5E:00:53:%02X".formatted(macs.indexOf(id) + 1)));
		return answers;
	}

	private static NewDesignReview review(Map<String, String> answers) {
		return NewDesignReview.of(new NewDesign(answers), Designs.LANGUAGE, () -> false);
	}

	/** The files of a design that must not even have a note. */
	private static Plan clean(String words) {
		NewDesignReview review = review(answers(words));
		assertEquals(List.of(), review.remarks().stream().map(r -> r.finding().map(f -> f.code().id() + " ").orElse("") + r.withPath())
				.filter(text -> !(words.matches(".*(custom|stateless).*") && text.matches("not-checked .* because systemd:\\S+ is unknown"))).toList(), words);
		return (Plan) new Planner().plan(Stacks.effective(review.design().root().orElseThrow()), List.of());
	}

	@Test
	void anNfsClientCanBeReadOnly() {
		String text = review(answers("template=nfs clients=10.1.0.0/16,10.2.0.0/16(ro)")).design().text().replaceAll("\\s+", " ").replace("\"", "");
		assertTrue(text.contains("10.1.0.0/16 fsid 1 options rw,sync") && text.contains("10.2.0.0/16 fsid 1 options ro"), text);
	}

	private static void assertGenerates(Plan plan, String node, String... facts) {
		String all = plan.tree(node).orElseThrow().files().stream().map(f -> f.content().text()).collect(Collectors.joining());
		assertEquals(List.of(), Stream.of(facts).filter(f -> !all.contains(f)).toList());
	}

	static Stream<String> templates() {
		return StackName.withSystem().stream().flatMap(s -> Stream.of(Template.values()).filter(t -> t.isAvailable(Stacks.named(s).catalog()))
				.filter(t -> t != Template.GFS2 || Stacks.named(s).hasLockManager()).map(t -> "stack=" + s + " template=" + t.id()));
	}

	@ParameterizedTest
	@MethodSource("templates")
	void everyTemplateIsCleanOnEveryStack(String template) {
		for (String more : List.of("pdus=1", "storage=san workload=apache management=mgmt", "nodes=3 disk=bios networks=2 net.lan.on=nic")) {
			clean(template + " " + more);
			new NewDesign(answers(template + " " + more)).questions().forEach(q -> assertFalse(q.help().isBlank()));
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "stack=rhcs3 nodes=16 networks=2", "disk=bios size=7.68TB device=/dev/nvme0n1 sector-size=4096", "disk=uefi swap= size=894.3G", "bmc=none",
			"size=960197124096 guest.1.disk=1.3GB guest.1.memory=8gb",
			"node.1.name=node node.2.name=disk domain= gateway=", "bmc=fence_redfish pdu.1.agent=fence_apc_snmp pdu.2.user=fence", "template=gfs2 guests=0",
			"stack=debian12 bond-mode=802.3ad net.lan.vlan=10", "networks=1", "speed=10000 rate=300MiB/s",
			"net.cluster.subnet=172.16.0.16/29 net.storage.subnet=10.0.0.0/30", "stack=rhcs3 disk=uefi size=4TB pdu.1.agent=fence_apc_snmp",
			"stack=rhcs3 bond-mode=802.3ad second-link=storage", "nodes=4 guest.1.peers=node4 live-migration=no",
			"direct=both ntp=192.168.10.2,ntp.example.com mail=ops@example.com relay=mx.example.com", "networks=2 direct=cluster second-link=lan stack=rhcs3 ntp=192.168.10.2",
			"guests=3 guest.2.vlan=30 guest.3.vlan=30 firmware=uefi guest.1.os=win11", "guest.1.vlan=30 net.lan.on=nic live-migration=no stack=debian12", "template=nfs protocols=smb", "template=nfs protocols=both stack=rhcs3",
			"template=nfs protocols=both storage=san lun-use=lvm pdus=0 bmc-only=sbd nodes=3", "template=gfs2 storage=san pdus=0 bmc-only=sbd", "template=mariadb storage=san lun-use=lvm stack=debian12",
			"template=postgresql storage=iscsi networks=4 lun-use=lvm pdus=0 bmc-only=reservations wwid=36001405a", "template=gfs2 storage=iscsi pdus=0 bmc-only=sbd wwid=36001405a sbd-wwid=36001405b",
			"node.1.2.outlet=none node.2.1.outlet=none bmc-passwords=own", "bond-mode=802.3ad bond-scope=lan", "stack=rhcs3 bmc-passwords=own",
			"template=postgresql also=custom other-disk=/dev/sdc other-size=200GB tcp-ports2=6661,8443 packages2=mirth allowed2=10.1.0.0/16 mount-options=noatime",
			"template=custom also=custom", "template=nfs storage=san lun-use=lvm also=postgresql ping=yes", "template=mariadb storage=san also=stateless", "ping=yes", "template=qnetd delay=yes survivor=2 workload=nfs also=stateless after=yes", "template=nfs also=mariadb after=yes stack=rhcs3", "template=gfs2 storage=nfs stack=debian13 networks=2", "template=nfs protocols=both export=/srv/files/home,/srv/files/groups clients=10.1.0.0/16,10.2.0.0/16(ro)",
			"guest-storage=images guests=3 ping=yes", "guest-storage=images nodes=4 stack=debian12 disk=bios", "template=drbd-quorum guest-storage=images stack=el10 guests=1",
			"pdus=0 bmc-only=accept", "template=mariadb disk=volume also=nfs volume2=vg0/home export2=/srv/nfs/home", "template=gfs2 storage=san qnetd=192.168.10.5 migration=lan guest.1.os=win2k22 guest-disks=images", "nodes=1 pdus=0", "nodes=1 pdus=0 template=postgresql stack=debian12", "nodes=1 pdus=0 stack=rhcs3 template=nfs disk=bios",
			"template=postgresql also=nfs stack=debian12 nodes=3 clients2=10.1.0.0/16,10.2.0.0/16", "template=nfs also=mariadb stack=rhcs3 clients=10.1.0.0/16,10.2.0.0/16" })
	void otherHardwareIsCleanToo(String words) {
		clean(words);
	}

	@ParameterizedTest
	@ValueSource(strings = { "template=guests", "guest-storage=images", "template=gfs2" })
	void aGuestMaySayWhereItAnswers(String words) {
		String text = review(answers(words + " guest.2.address=192.168.10.62 guest.2.ports=22,443")).text();
		assertTrue(text.matches("(?s).*vm vm2 [^}]*check-address 192.168.10.62\\s+check-ports 22, 443.*"), text);
	}

	@ParameterizedTest
	@EnumSource
	void theExamplesAreWhatTheWizardMakes(Template template) throws IOException {
		NewDesignReview review = review(answers("name=ha-" + template.id() + " template=" + template.id() + " " + EXAMPLES.get(template)));
		String path = "examples/" + template.id() + ".cluster";
		if (Boolean.getBoolean("golden.update")) {
			Files.writeString(Designs.root().resolve(path), review.text());
		}
		assertEquals(Designs.read(path), review.text());
		assertFalse(template.description().isBlank());
		assertEquals(List.of(), review.remarks());
	}

	@Test
	void theDefaultsCanBeExported(@TempDir Path folder) throws IOException {
		Path file = Files.writeString(folder.resolve("a.cluster"), review(answers("pdus=0")).text());
		ByteArrayOutputStream said = new ByteArrayOutputStream();
		assertEquals(0, Main.run(new String[] { "export", file.toString(), "-o", folder.toString() }, InputStream.nullInputStream(), said, said), said::toString);
	}

	@Test
	void answersReachTheFiles() {
		Plan plan = clean("stack=rhcs3 node.1.name=hv-a net.lan.subnet=192.168.5.0/24 net.lan.first=192.168.5.49 net.storage.on=cluster net.storage.vlan=30 "
				+ "net.cluster.mtu=9000 net.storage.mtu=9000 node.2.2.outlet=7 management=mgmt node.1.bmc=10.30.0.70");
		assertGenerates(plan, "hv-b", "IPADDR=\"192.168.5.50\"", "GATEWAY=\"192.168.5.1\"", "bond1.30", "MTU=\"9000\"", "name=\"pdu2\" port=\"7\" action=\"off\"", "10.30.0.71");
		assertTrue(review(answers("template=gfs2 nodes=4 node.1.peer=3")).text().contains("resource r1 on sdb1 between node1, node3"));
		assertGenerates(clean("template=nfs"), "node1", "ethmonitor");
		assertGenerates(clean("net.lan.first=192.168.10.31,192.168.10.47"), "node2", "address1=192.168.10.47/24");
	}

	@Test
	void theQuorumDeviceVotesForTheSurvivor() {
		assertGenerates(clean("template=qnetd survivor=2 bmc-role=operator"), "node1", "tie_breaker: 2", "name=\"privlvl\" value=\"operator\"");
	}

	@Test
	void aDatabaseAcceptsItsClientsAndNobodyElse() {
		String clients = " allowed=10.1.0.0/16,10.2.0.7";
		assertGenerates(clean("template=postgresql stack=debian12" + clients), "node2", "listen_addresses = '*'", "host all all 10.2.0.7/32 scram-sha-256",
				"ip saddr 10.1.0.0/16 ip daddr 192.168.10.50 tcp dport 5432 accept");
		assertGenerates(clean("template=mariadb stack=debian12" + clients), "node2", "bind-address = *");
		assertGenerates(clean("template=mariadb" + clients), "node2", "<source address=\"10.2.0.7\"/><destination address=\"192.168.10.50\"/><port port=\"3306\"");
	}

	@Test
	void aServiceOfOnesOwnGetsItsPortsAndDisk() {
		String words = "template=mariadb stack=debian13 also=custom other-disk=sdc other-size=4TB tcp-ports2=6661 packages2=mirth allowed2=10.1.0.0/16";
		assertGenerates(clean(words), "node1", "ip saddr 10.1.0.0/16 ip daddr 192.168.10.51 tcp dport 6661 accept", "/dev/sdc1");
		EffectiveCluster cluster = Designs.effective(review(answers(words)).text());
		assertTrue(cluster.packages().stream().anyMatch(p -> p.name().equals("mirth")));
		assertEquals(2, cluster.partitions().of(cluster.nodes().getFirst()).disks().stream().filter(d -> d.spareSectors() > 0).count());
	}

	@Test
	void windows11GetsUefiAndTimeToFinishItsSetup() {
		String script = clean("guest.2.os=win11").tree("node1").orElseThrow().files().stream().filter(f -> f.path().text().endsWith("/vm2.sh")).findFirst().orElseThrow().content().text();
		assertTrue(script.contains("--reinstall vm2") && !script.contains("virsh shutdown"), script);
		assertGenerates(clean("guest.2.os=win11"), "node1", "<os firmware='efi'>", "<tpm ", "resource vm2_state");
		assertTrue(Designs.codes(review(answers("guest.2.os=win11")).text().replace("firmware uefi", "")).contains("bad-value"));
	}

	@Test
	void guestsOnNfsFollowTheMount() {
		assertGenerates(clean("template=gfs2 storage=nfs nodes=3"), "node1", "first=\"vmstore-clone\" first-action=\"start\" then=\"vm1\"",
				"rsc=\"vm2\" with-rsc=\"vmstore-clone\" score=\"INFINITY\"", "mountpoint -q /var/lib/libvirt/images");
	}

	@Test
	void aGuestPrefersAnyNodeToItsRivals() {
		String design = review(answers("template=gfs2 storage=nfs nodes=3")).text().replace("vm vm2 in prefer_node2", "vm vm2 in prefer_node2 { avoid vm:vm1  avoid-mode hard }");
		assertGenerates((Plan) new Planner().plan(Designs.effective(design), List.of()), "node1", "rsc=\"vm1\" node=\"node2.example.com\" score=\"1\"",
				"rsc=\"vm2\" with-rsc=\"vm1\" score=\"-INFINITY\"");
	}

	@Test
	void aPasswordScriptOnlyGetsTheNoteOnWhatRootRuns() {
		assertEquals(List.of("run-by-root"), review(answers("bmc-passwords=script")).remarks().stream().map(r -> r.finding().orElseThrow().code().id()).toList());
	}

	@Test
	void guestsOnAVlanCannotReachTheNode() {
		assertGenerates(clean("stack=debian12 guest.2.vlan=30"), "node1", "iifname \"br30\" drop", "bridge_ports bond0.30");
	}

	@Test
	void namesAreTheUsersOwn() {
		assertGenerates(clean("bridge=br7 volume-group=vg_vm qnetd=192.168.10.5 qnetd-name=backup1"), "node1", "br7", "/dev/vg_vm/vm1", "backup1", "host: 192.168.10.5");
	}

	@Test
	void liveMigrationOverOneCableIsWarnedAbout() {
		String cable = "networks=2 net.cluster.on=nic second-link=lan";
		assertTrue(Designs.codes(review(answers(cable)).text()).contains("primaries-freeze"));
		assertFalse(Designs.codes(review(answers(cable + " live-migration=no")).text()).contains("primaries-freeze"));
	}

	@Test
	void noHardwareIsInvented() {
		assertTrue(review(Map.of()).text().contains("cipher 3"));
		NewDesignReview review = review(Map.of("bmc-cipher", "negotiate"));
		assertFalse(review.hasErrors());
		assertEquals(List.of(), Stream.of("switch", "pdu", " mac ", "cipher").filter(review.text()::contains).toList());
		assertTrue(review.design().exportBlocker(List.of()).isPresent());
	}

	@ParameterizedTest
	@ValueSource(strings = { "name=", "name=a-name-that-is-too-long stack=rhcs3", "net.lan.subnet=10.20.0.1/16", "net.lan.first=10.9.9.9", "net.lan.first=192.168.10.5,192.168.10.6 nodes=3", "net.lan.mtu=big", "net.lan.vlan=5000",
			"gateway=192.168.10.12", "gateway=10.9.9.9", "dns=x", "size=many", "device=/dev/vg0/home", "export=/srv/nfs template=nfs", "rate=fast", "nic.lan2.2.mac=zz", "node.1.name=$(id)", "node.2.bmc=10.20.0.111", "bmc=none pdus=0",
			"node.2.1.outlet=1", "label=msdos size=4TB", "size=1TB guest.2.disk=5TB", "guest.1.peers=nobody nodes=3", "address=192.168.10.11 template=nfs", "template=qnetd stack=rhcs3",
			"ntp=a/b", "mail=ops", "relay=a/b mail=a@b", "allowed=lan template=postgresql", "second-link=cluster", "guest.1.vlan=5000", "share=global template=nfs protocols=smb",
			"direct=storage node.1.bmc=10.10.0.99", "service-group=a/b template=nfs storage=san lun-use=lvm", "node.1.2.outlet=none node.1.1.outlet=none", "node.1.2.outlet=", "other-disk=sdb template=nfs also=mariadb", "packages=a;b template=custom",
			"unit=$(id) template=custom", "export=/srv/files/../../etc template=nfs protocols=smb", "lun2=data template=nfs storage=san also=mariadb", "node.2.name=node1", "guest.2.name=vm1", "bridge=a/b", "volume-group=a/b", "qnetd-name=a/b qnetd=192.168.10.5" })
	void aWrongAnswerIsReportedAtItsQuestion(String words) {
		List<NewDesignReview.Remark> remarks = review(answers(words)).remarks();
		assertTrue(remarks.stream().anyMatch(r -> r.severity() == Severity.ERROR && r.question().filter(q -> words.startsWith(q.id() + "=")).isPresent()), remarks::toString);
	}

	@ParameterizedTest
	@ValueSource(strings = { "template=guests", "template=gfs2", "template=nfs", "template=nfs storage=san", "template=nfs storage=san protocols=both lun-use=lvm pdus=0 bmc-only=sbd mail=a@b" })
	void hostileAnswersStayInsideTheirWords(String words) {
		for (String evil : List.of("x\" } // */ {", "''' }", "a\nb", "", "0", "255.255.255.255/32")) {
			Map<String, String> answers = answers(words);
			new NewDesign(answers).questions().stream().filter(q -> q.choices().isEmpty()).forEach(q -> answers.put(q.id(), evil));
			NewDesignReview review = review(answers);
			assertTrue(review.hasErrors());
			assertFalse(review.design().hasSyntaxErrors(), review::text);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "an-clusterA", "three-nodes", "qnetd", "guests", "mariadb" })
	void aSimilarClusterFitsBesideTheOriginal(String example) {
		ParsedDesign original = Designs.LANGUAGE.validate(Designs.read("examples/" + example + ".cluster"));
		NewDesignReview similar = review(SimilarDesign.answers(original).orElseThrow());
		assertFalse(similar.hasErrors(), similar.remarks()::toString);
		Statements.all(original.root().orElseThrow(), Network.class).forEach(n -> assertTrue(similar.text().contains(n.getSubnet().toString())));
		assertEquals(List.of(), SiteConflicts.clashes(Map.of("a", original, "b", similar.design())).values().stream().flatMap(List::stream).map(Finding::message).toList());
	}

	@Test
	void theCommandWritesOnlySoundDesignsAndReplacesNothing(@TempDir Path folder) throws IOException {
		Path file = folder.resolve("a/files.cluster");
		assertEquals(1, run("nfs size=big", file));
		assertEquals(2, run("nfs sise=1TB", file));
		assertFalse(Files.exists(file));
		assertEquals(0, run("nfs --stack debian12 name=files --protect", file));
		assertEquals(2, run("apache", file));
		assertEquals(review(Map.of("template", "nfs", "stack", "debian12", "name", "files")).text(), Files.readString(file));
	}

	private static int run(String words, Path file) {
		String[] all = Stream.concat(Stream.of("new", "-o", file.toString()), Stream.of(words.split(" "))).toArray(String[]::new);
		return Main.run(all, InputStream.nullInputStream(), OutputStream.nullOutputStream(), OutputStream.nullOutputStream());
	}
}
