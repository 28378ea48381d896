package org.clusterwright.tests.nativeedit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;

import org.clusterwright.core.editing.nativeedit.EditableDesign;
import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.stacks.FileMeaning;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An edit of a generated file gives the files that the same edit of the design does. */
class OwnerEditTest {
	@ParameterizedTest(name = "{1}: {2}")
	@CsvSource(delimiter = '|', textBlock = """
			postgresql  | cib.xml       | "192.168.10.50  | "192.168.10.60 | 10\\.50 | 10.60
			postgresql  | cib.xml       | 10\\.50         | 10.60          | 10\\.50 | 10.60
			postgresql  | cib.xml       | group id="db"   | group id="erp" | service db | service erp
			postgresql  | cib.xml       | value="1000"    | value="INFINITY" | clients 1 | stickiness 1000000 $0
			guests      | cib.xml       | (?s)<primitive id="vm2".*?</primitive> | '' | vm vm2 .* | ''
			postgresql  | corosync.conf | ring1_addr.*    | ''             | ' ring1' | ''
			postgresql  | corosync.conf | cluster_name.*  | cluster_name: erp | cluster \\S+ vers | cluster erp vers
			postgresql  | corosync.conf | 10.20.0.12      | 10.20.0.77     | id 2 \\{ | $0 address cluster 10.20.0.77
			postgresql  | nftables.conf | tcp dport 22\\b | ip saddr 10.9.0.0/16 $0 | domain ex \
					| firewall { ssh-clients 10.9.0.0/16 } $0
			an-clusterA | cluster.conf  | </rm> | $0<logging debug="on"/> | fencing . | logging { debug yes } $0
			an-clusterA | cluster.conf  | node="1"/>      | node="1"><multicast addr="239.1.1.1"/></cman> | fencing . \
					| cman { multicast 239.1.1.1 } $0
			guests      | vm1.res       | (?s)net \\{.*?} | ''           | (7789) +dual-primary | $1
			postgresql  | db.res        | resource db     | resource pg    | (?s)resource db (.*?\\{)(.*)drbd db \
					| resource pg $1 file /etc/drbd.d/db.res $2drbd pg
			""")
	void everythingDerivedFollows(String example, String path, String from, String to, String old, String now) {
		TypedDesign design = TypedDesign.example(example);
		NativeFile file = design.file(path);
		TypedDesign result = design.typing(file, file.content().text().replaceAll(from, to));
		assertEquals(Set.of(), result.filesUnlike(new TypedDesign(design.text.replaceAll(old, now))));
		assertFalse(result.text.contains("configure ") || result.text.contains("raw "), result.text);
	}

	@ParameterizedTest
	@CsvSource({"IPaddr2, ip, 192.168.10.51, start ip 192.168.10.51", "MailTo, email, a@example.com, start MailTo more",
			"Delay, startdelay, 3, start agent more"})
	void aNewMemberBecomesAStatement(String type, String name, String value, String statement) {
		TypedDesign design = TypedDesign.example("postgresql");
		NativeFile file = design.file("cib.xml");
		TypedDesign result = design.typing(file, file.content().text().replace("<primitive id=\"postgresql", """
				<primitive id="more" class="ocf" provider="heartbeat" type="%s">
				<instance_attributes id="a"><nvpair id="b" name="%s" value="%s"/></instance_attributes>
				<operations><op id="c" name="monitor" interval="33s"/></operations></primitive>
				<primitive id="postgresql""".formatted(type, name, value)));
		assertTrue(result.text.contains(statement) && !result.text.contains("configure "), result.text);
		assertEquals(name.equals("ip"), result.file("/nftables.conf").content().text().contains("10.51"));
	}

	@Test
	void aPrefixMeansItsNetmask() {
		TypedDesign design = TypedDesign.example("an-clusterA");
		NativeFile file = design.file("ifcfg-vbr2");
		String typed = file.content().text().replace("255.0.1", "255.0.21");
		assertEquals(design.typing(file, typed).text,
				design.typing(file, typed.replaceFirst("NETMASK.*", "PREFIX=16")).text);
	}

	@Test
	void importIsTheLastResort() {
		TypedDesign design = TypedDesign.example("guests");
		NativeFile file = design.file("/etc/hosts");
		TypedDesign result = design.typing(file, file.content().text().replace("node2.storage", "node2.storage n2s"));
		assertEquals(Set.of("node1/etc/hosts", "node2/etc/hosts"), result.filesUnlike(design));
	}

	@Test
	void oneBondChangesAlone() {
		TypedDesign design = TypedDesign.example("an-clusterA");
		NativeFile file = design.file("ifcfg-bond2");
		assertEquals(Set.of("an-node01" + file.path(), "an-node02" + file.path()),
				design.typing(file, file.content().text().replace("miimon=100", "miimon=50")).filesUnlike(design));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			postgresql  | cib.xml       | (?s)(<primitive id="db_fs".*?</primitive>)(.*?</primitive>) | $2$1
			postgresql  | nftables.conf | (?s)(type filter.*?\\n)(.*?\\n) | $2$1
			an-clusterA | cluster.conf  | (?s)(<method .*?</method>)(.*?</method>) | $2$1
			""")
	void orderCountsWhereTheProgramMindsIt(String example, String path, String from, String to) {
		NativeFile file = TypedDesign.example(example).file(path);
		String text = file.content().text();
		assertNotEquals(FileMeaning.of(file, text).orElseThrow(),
				FileMeaning.of(file, text.replaceFirst(from, to)).orElseThrow());
	}

	@Test
	void aSecondValueIsNotDroppedBesideAnotherEdit() {
		TypedDesign design = TypedDesign.example("an-clusterA");
		NativeFile file = design.file("r0.res");
		String typed = file.content().text().replace("internal;", "internal;\nsyncer { rate 40M; rate 50M; }");
		assertEquals(Optional.empty(), FileMeaning.of(file, typed));
	}

	@Test
	void itCanBeCanceled() {
		TypedDesign design = TypedDesign.example("postgresql");
		NativeFile file = design.file("cib.xml");
		assertThrows(CancellationException.class, () -> new EditableDesign(Designs.LANGUAGE, design.text)
				.canceledBy(() -> true).propose("node1", file.path(), file.content().text().replace("10.50", "10.60")));
	}

	@Test
	void aCommentTakesNoPasswordIntoTheDesign() {
		TypedDesign design = TypedDesign.example("postgresql");
		NativeFile file = design.file("cib.xml");
		String result = design.typing(file, file.content().text().replace("  <constraints>",
				"  <constraints>\n<!-- <nvpair name='password' value='hush7'/> -->")).text;
		assertTrue(result.contains("// <nvpair name='password' value='***'/>"), result);
	}

	/** Release 1.3.0 wrote the option, and adopting drift writes a patch. */
	@Test
	void theFirewallHasTheAddressOfTheFinishedCib() {
		TypedDesign design = TypedDesign.example("postgresql");
		NativeFile file = design.file("cib.xml");
		NativeEdit.Proposal adopted = (NativeEdit.Proposal) new EditableDesign(Designs.LANGUAGE, design.text).exactly()
				.propose("node1", file.path(), file.content().text().replace("\"192.168.10.50", "\"192.168.10.60"));
		for (String text : List.of(adopted.design(), design.text.replace("monitor-link yes",
				"option ip 192.168.10.60"))) {
			assertEquals(design.file("/nftables.conf").content().text().replace("10.50", "10.60"),
					new TypedDesign(text).file("/nftables.conf").content().text());
		}
	}
}
