package org.clusterwright.tests.nativeedit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.clusterwright.formats.clusterconf.ClusterConf;
import org.clusterwright.core.editing.nativeedit.EditableDesign;
import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.core.editing.nativeedit.NativeEdit.Proposal;
import org.clusterwright.core.editing.nativeedit.NativeEdit.Refused;
import org.clusterwright.formats.NativePath;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;

/** What edits of cluster.conf become in the design. */
class ClusterConfEditTest {
	private static final NativePath PATH = new NativePath("/etc/cluster/cluster.conf");
	private static final EditableDesign DESIGN = new EditableDesign(Designs.LANGUAGE, Designs.tutorial());
	private static final String CONF = Designs.FORMATS.stream().filter(f -> f instanceof ClusterConf).findFirst().orElseThrow().generate(Designs.effective(Designs.tutorial())).get(0).content().text();

	private static NativeEdit replace(String... pairs) {
		String edited = CONF;
		for (int i = 0; i < pairs.length; i += 2) {
			assertTrue(edited.contains(pairs[i]), pairs[i] + " is not in\n" + edited);
			edited = edited.replace(pairs[i], pairs[i + 1]);
		}
		return DESIGN.propose("an-node01", PATH, edited);
	}

	/** The lines of the design that an edit removes and adds. */
	private static List<String> lines(NativeEdit edit) {
		String after = assertInstanceOf(Proposal.class, edit, edit.toString()).design();
		List<String> old = Designs.tutorial().lines().toList();
		List<String> now = after.lines().toList();
		List<String> changed = new ArrayList<>();
		old.stream().filter(l -> !now.contains(l)).forEach(l -> changed.add("-" + l.strip()));
		now.stream().filter(l -> !old.contains(l)).forEach(l -> changed.add("+" + l.strip()));
		return changed;
	}

	private static String vm(String name) {
		return CONF.lines().filter(l -> l.contains("<vm name=\"" + name + "\"")).findFirst().orElseThrow() + "\n";
	}

	@Test
	void valuesAreChangedWhereTheyAreWritten() {
		assertEquals(List.of("-cluster an-clusterA version 8 {", "+cluster an-clusterA version 9 {"), lines(replace("config_version=\"8\"", "config_version=\"9\"")));
		assertEquals(List.of("-fencing { post-join-delay 30s }", "+fencing { post-join-delay 60s }"), lines(replace("post_join_delay=\"30\"", "post_join_delay=\"60\"")));
		assertEquals(List.of("-totem { secauth off  rrp none }", "+totem { secauth on  rrp none }"), lines(replace("secauth=\"off\"", "secauth=\"on\"")));
		assertEquals(List.of("-vm vm1 in primary_n01 { recovery restart  autostart no }", "+vm vm1 in primary_n01 { recovery relocate  autostart no }"),
				lines(replace(vm("vm1"), vm("vm1").replace("restart", "relocate"))));
	}

	@Test
	void newAttributesGetAWordOrAnOption() {
		assertEquals(List.of("-fencing { post-join-delay 30s }", "+fencing { post-join-delay 30s  post-fail-delay 2s }"), lines(replace("post_join_delay=\"30\"", "post_join_delay=\"30\" post_fail_delay=\"2\"")));
		assertEquals(List.of("-totem { secauth off  rrp none }", "+totem { secauth off  rrp none  token 20s }"), lines(replace("rrp_mode=\"none\" secauth=\"off\"", "rrp_mode=\"none\" secauth=\"off\"", "<totem ", "<totem token=\"20000\" ")));
	}

	@Test
	void callsOfFenceDevicesHaveParametersToo() {
		NativeEdit edit = replace("<device name=\"ipmi_an01\" ", "<device name=\"ipmi_an01\" ", "<device name=\"ipmi_an01\" action=\"reboot\"/>", "<device name=\"ipmi_an01\" action=\"reboot\" delay=\"15\"/>");
		assertTrue(lines(edit).contains("+method ipmi { call ipmi action reboot delay 15s }"), lines(edit).toString());
		assertTrue(lines(replace("port=\"2\"", "port=\"3\"")).toString().contains("+psu psu1 on pdu2 outlet 3"), "the power supply moves too");
		assertInstanceOf(Refused.class, replace("port=\"2\"", "port=\"1\""), "a mistake is told before it fences the wrong node");
	}

	@Test
	void elementsAreAddedAndRemoved() {
		NativeEdit service = replace("        <rm>\n", "        <rm>\n", "                <vm name=\"vm1\"", "                <service name=\"web\" domain=\"primary_n01\" recovery=\"relocate\">\n                        <ip address=\"10.255.0.99\" monitor_link=\"1\"/>\n                </service>\n                <vm name=\"vm1\"");
		assertTrue(lines(service).contains("+service web in primary_n01 { recovery relocate  start ip 10.255.0.99 { monitor-link yes } }") || lines(service).contains("+service web in primary_n01 {"), lines(service).toString());
		NativeEdit gone = replace(vm("vm4"), "");
		assertEquals(List.of("-vm vm4 in primary_n02 { recovery restart  autostart no }"), lines(gone));
	}

	@Test
	void whatCannotBeSaidIsRefusedWithTheReason() {
		Refused refused = assertInstanceOf(Refused.class, replace("<totem ", "<totem <"));
		assertTrue(refused.reason().startsWith("Syntax error: "), refused.reason());
		assertInstanceOf(Refused.class, replace("config_version=\"8\"", "config_version=\"eight\""));
		assertInstanceOf(Refused.class, replace("domain=\"only_n01\"", "domain=\"nowhere\""));
	}
}
