package org.clusterwright.tests.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;

import org.clusterwright.apply.cib.CibDifference;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibSecrets;
import org.clusterwright.apply.cib.CrmDifference;
import org.junit.jupiter.api.Test;

/** A plan's difference in crmsh's words. */
class CrmDifferenceTest {
	private static final String CIB = """
			<cib><configuration><resources><group id="db">
			<primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2">
			<instance_attributes id="a"><nvpair id="b" name="ip" value="10.0.0.1"/>
			<nvpair id="c" name="password" value="hunter2"/></instance_attributes>
			<meta_attributes id="d"><nvpair id="e" name="priority" value="5"/></meta_attributes>
			</primitive></group></resources><constraints></constraints></configuration></cib>""";

	private static String difference(String changed) {
		CibElement before = CibElement.parse(CIB).orElseThrow();
		return CrmDifference.text(CibDifference.between(before, CibElement.parse(changed).orElseThrow(),
				new CibSecrets(before, Optional.empty())));
	}

	@Test
	void changedValuesStandUnderTheirResource() {
		assertEquals("""
				--- the live CIB
				 primitive ip
				-    params ip=10.0.0.1
				+    params ip=10.0.0.2
				-    meta priority=5
				+    meta priority=6
				""", difference(CIB.replace("0.1", "0.2").replace("\"5\"", "\"6\"")));
	}

	@Test
	void newStatementsAreWhole() {
		assertEquals("""
				--- the live CIB
				+primitive web systemd:nginx
				+    op monitor interval=10s
				-group db ip
				+group db ip web
				+location near db inf: n1
				+xml <rsc_ticket id="t" rsc="db" ticket="a"/>
				""", difference(CIB.replace("</group>", """
				<primitive id="web" class="systemd" type="nginx"><operations>
				<op id="m" name="monitor" interval="10s"/></operations></primitive></group>""")
				.replace("<constraints>", """
						<constraints><rsc_location id="near" rsc="db" node="n1" score="INFINITY"/>
						<rsc_ticket id="t" rsc="db" ticket="a"/>""")));
	}

	@Test
	void passwordsStayHidden() {
		String text = difference(CIB.replace("hunter2", "hunter3"));
		assertTrue(text.contains("+    params password=\"(changed)\"") && !text.contains("hunter"), text);
	}
}
