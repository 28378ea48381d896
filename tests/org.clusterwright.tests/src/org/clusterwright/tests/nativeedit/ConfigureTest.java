package org.clusterwright.tests.nativeedit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.core.editing.nativeedit.EditableDesign;
import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.core.output.plan.ComparedFiles;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.formats.corosync.CorosyncConf;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code configure} blocks: their rules, and how editing cib.xml and corosync.conf writes them. */
class ConfigureTest {
	private static final String DESIGN = Designs.tutorial().replace("stack rhcs3", "stack el9");

	private static String with(String block) {
		return DESIGN.substring(0, DESIGN.lastIndexOf('}')) + "    configure " + block + "\n}\n";
	}

	private static NativeEdit edit(String design, NativePath path, String from, String to) {
		String file = ComparedFiles.plan(Designs.effective(design)).trees().getFirst().file(path.text()).orElseThrow().content().text();
		return new EditableDesign(Designs.LANGUAGE, design).propose("an-node01", path, file.replaceFirst(from, to));
	}

	private static String edited(String design, NativePath path, String from, String to) {
		NativeEdit edit = edit(design, path, from, to);
		return Replacement.apply(design, assertInstanceOf(NativeEdit.Proposal.class, edit, edit::toString).replacements());
	}

	private static String words(String design) {
		return design.replaceAll("\\s+", " ");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = {
		"cib { primitive pdu2 { params { power_wait 5 } op monitor { interval 2min } } without location-ipmi_an01 }|",
		"cib { primitive pdu2 { params { pcmk_host_map \"an-node01.alteeve.com:2;an-node02.alteeve.com:1\" } } }|CONFIG_UNSAFE",
		"cib { primitive ipmi_an01 { params { ip 10.20.1.2 } } }|CONFIG_UNSAFE",
		"cib { primitive ipmi_an01 { params { pcmk_reboot_action metadata } } }|CONFIG_UNSAFE",
		"cib { fencing-level fl-an-node01-1 { devices ipmi_an02 } }|CONFIG_UNSAFE",
		"cib { property { stonith-enabled false } }|CONFIG_UNSAFE",
		"corosync { node an-node01.alteeve.com { ring0_addr 10.20.0.2 } }|CONFIG_UNSAFE",
		"corosync { quorum { expected_votes 1 } }|CONFIG_UNSAFE",
		"corosync { totem { tokn 1 } }|CONFIG_UNKNOWN_WORD",
		"corosync { totem { hold \"1\\n}\" } }|CONFIG_INVALID",
		"cib { without vm9 }|CONFIG_NOT_GENERATED",
		"cib { without vm1 }|CONFIG_INVALID",
		"cib { primitive vm9 { meta { priority 1 } } }|CONFIG_INVALID",
		"cib { primitive dlm { agent ocf:pacemaker:controld } }|CONFIG_INVALID",
		"cib { order o { first vm1  then vm2  kind Sometimes } }|CONFIG_INVALID",
		"samba { }|UNKNOWN_SECTION" })
	void overridesAreChecked(String block, Code error) {
		assertEquals(Stream.ofNullable(error).toList(), Designs.LANGUAGE.validate(with(block)).findings().stream().filter(Finding::isMistake).map(Finding::code).distinct().toList());
	}

	@Test
	void theDocumentedExampleIsValid() {
		String example = Designs.read("docs/design/resources.md").split("## Adding to the CIB")[1]
				.split("```")[1].replaceFirst("configure", "");
		assertEquals(List.of(), Designs.LANGUAGE.validate(with(example)).findings().stream().filter(Finding::isError).map(Finding::message).toList());
	}

	@Test
	void passwordsAndCommandsArePointedOut() {
		String block = "cib { primitive x { agent lsb:/opt/x  params { password abc } } }";
		assertTrue(Designs.LANGUAGE.validate(with(block)).findings().stream().map(Finding::code).toList().containsAll(List.of(Code.CONFIG_PASSWORD, Code.RUN_BY_ROOT)));
	}

	@Test
	void anEditGoesToTheStatementThatMadeTheLine() {
		assertEquals(DESIGN.replace("login apc", "login admin"), edited(DESIGN, Cib.PATH, "value=\"apc\"", "value=\"admin\""));
		assertTrue(edited(DESIGN, CorosyncConf.PATH, "sha256\n", "sha256\n    token: 5000\n").contains("token 5s"));
		assertTrue(edited(DESIGN, CorosyncConf.PATH, "two_node: 1\n", "$0    wait_for_all: 0\n").contains("wait-for-all no"));
	}

	@Test
	void anyOtherEditBecomesAnOverride() {
		String added = edited(DESIGN, CorosyncConf.PATH, "sha256\n", "sha256\n    knet_mtu: 1400\n");
		assertEquals(words(DESIGN).replace("rrp none", "rrp none option knet_mtu 1400"), words(added));
		String section = edited(DESIGN, CorosyncConf.PATH, "\\z", "\nsystem {\n    sched_rr: no\n}\n");
		assertEquals(words(with("corosync { system { sched_rr no } }")), words(section));
	}

	@Test
	void oneNodesLoginSplitsTheSharedDevice() {
		String split = words(edited(DESIGN, Cib.PATH, "value=\"root\"", "value=\"admin\""));
		assertTrue(split.matches("(?!.*configure).*device ipmi_an01 [^}]* admin .*device ipmi_an02 [^}]* root .*"), split);
	}

	@Test
	void existingOverridesStayAsTheyAreWritten() {
		String kept = "cib {\n        // Same as the default, on purpose.\n        property { stonith-enabled true }\n        order a { first vm1  then vm2 }";
		assertEquals(words(with(kept + " }").replace("configure cib", "order b: vm3 then vm4 configure cib")),
				words(((NativeEdit.Refused) edit(with(kept + "\n    }"), Cib.PATH, "    </constraints>", "      <rsc_order id=\"b\" first=\"vm3\" first-action=\"start\" then=\"vm4\" then-action=\"start\"/>\n$0")).offers().getFirst().proposal().design()));
	}

	@Test
	void swappedOutletsSwapTheCords() {
		String swapped = assertInstanceOf(NativeEdit.Proposal.class, edit(DESIGN, Cib.PATH, ":1;(.*):2", ":2;$1:1")).design();
		assertTrue(swapped.indexOf("on pdu2 outlet 2") < swapped.indexOf("on pdu2 outlet 1"), swapped);
		assertTrue(swapped.indexOf("call pdu2 port 2") < swapped.indexOf("call pdu2 port 1") && swapped.contains("call pdu2 port 2"), swapped);
	}

	@Test
	void brokenTextIsRefused() {
		assertTrue(assertInstanceOf(NativeEdit.Refused.class, edit(DESIGN, CorosyncConf.PATH, "}\n", "")).reason().contains("totem is not closed"));
	}
}
