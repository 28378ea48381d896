package org.clusterwright.tests.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.why.Explanation;
import org.clusterwright.status.WhyText;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** crm_simulate settles each cluster. Without what "why" has named, it must start or promote the resource app. */
@StartsPrograms
class WhyTest {
	private static final String DESIGN = """
			cluster c {
			    stack debian12
			    cib-defaults no
			    node a id 1 { utilization ram=4 }
			    node b id 2 { attributes standby=on }
			    primitive device fence_xvm
			    group stack { primitive disk Dummy { params password=hunter2 }  primitive app Dummy }
			    %s
			}
			""";
	private static final String MEMBER = "<node_state id='%s' uname='%s' in_ccm='true' crmd='online' join='member' "
			+ "expected='member'>%s</node_state>";
	private static final String FAILED = """
			<transient_attributes id='1'><instance_attributes id='s'>
			<nvpair id='n' name='fail-count-disk#start_0' value='INFINITY'/>
			</instance_attributes></transient_attributes>
			<lrm id='1'><lrm_resources><lrm_resource id='disk' class='ocf' provider='heartbeat' type='Dummy'>
			<lrm_rsc_op id='disk_last_failure_0' operation='start' operation_key='disk_start_0' interval='0' call-id='4'
			rc-code='%d' op-status='0' transition-key='1:1:0:x' exit-reason='hunter2 is refused'
			op-digest='eea683e4cb133423799501408272782d'/>
			</lrm_resource></lrm_resources></lrm>""";

	@TempDir
	Path folder;

	private String settled(String statements, String status, UnaryOperator<String> edit) {
		Tool.require("crm_simulate");
		String cib = Cibs.text(CibTree.of(Designs.effective(edit.apply(DESIGN.formatted(statements)))))
				.replaceFirst(" crm_feature_set=\"[^\"]*\"", "")
				.replace("<cib ", "<cib have-quorum=\"1\" crm_feature_set=\"3.16.1\" ").replace("<status></status>",
						"<status>" + MEMBER.formatted(1, "a", status) + MEMBER.formatted(2, "b", "") + "</status>");
		return WhyComparison.cib(new WhyComparison(folder).settled(cib));
	}

	private static Explanation why(String cib) {
		return WhyComparison.explainer(cib).why("app", Optional.empty()).orElseThrow();
	}

	private void assertCured(String cib, String words) {
		Explanation answer = WhyComparison.explainer(cib).why("app", Optional.of("a")).orElseThrow();
		assertFalse(answer.isInService());
		assertEquals(1, answer.chains().stream().filter(chain -> !chain.cause().node().equals("b")).count(),
				answer::toString);
		assertTrue(answer.sentences().contains(words), answer.sentences());
		assertEquals(WhyComparison.Grade.CURED, new WhyComparison(folder).grade(cib, answer, true));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			location cli-ban-x: stack avoids a                                        | clear stack
			location disk rule "not_defined pingd" score=-INFINITY                    | where pingd is not set
			location app rule "date gt 2001-01-01" score=-INFINITY                    | a time-based rule
			property symmetric-cluster=false                                          | no constraint admits stack
			property maintenance-mode=true                                            | maintenance off
			primitive db Dummy { meta target-role=Stopped } order db then stack       | waits for db; db is disabled
			primitive db Dummy { meta is-managed=false } colocation app with db       | db is not managed
			primitive db Dummy {} colocation app with db score=-INFINITY              | must not be with db
			clone c { meta promotable=true primitive db Stateful } order c:promote then app | its score is not set
			ticket stack needs site                                                   | needs the ticket site
			""")
	void theCauseIsNamedAndIsAll(String statements, String words) {
		assertCured(settled(statements, "", text -> text), words);
	}

	@ParameterizedTest
	@CsvSource({ "10000, pcs constraint remove drbd-fence-by-handler-r0", "1000, wait for the resync" })
	void aBanOfDrbdIsLeftOverOnlyForACurrentCopy(int score, String advice) {
		String cib = settled("clone c { meta promotable=true primitive db ocf:linbit:drbd } order c:promote then app "
				+ "location handler: c rule \"#uname ne b\" role=Promoted score=-INFINITY", "",
				text -> text.replace("utilization ram=4", "attributes master-db=" + score))
				.replace("\"handler\"", "\"drbd-fence-by-handler-r0\"");
		String lines = WhyText.lines(why(cib), _ -> Optional.empty()).toString();
		assertTrue(lines.contains(advice), lines);
	}

	@Test
	void aCureThatHelpsTwoNodesIsGivenOnceAndNamedForBoth() {
		String cib = settled("location cli-ban-x: stack avoids a  location cli-ban-y: stack avoids b", "",
				text -> text.replace("attributes standby=on", ""));
		assertEquals(List.of("  To do: Clear the constraint if you no longer need it.", "  To do: The same as for a."),
				WhyText.lines(why(cib), _ -> Optional.empty()).stream().filter(line -> line.contains("To do"))
						.toList());
	}

	@Test
	void aFullNodeAndAMissingFenceDeviceAreNamed() {
		assertCured(settled("property placement-strategy=balanced", "",
				text -> text.replace("app Dummy", "app Dummy { utilization ram=5 }")), "ram=5, with 4 of 4 left");
		assertCured(settled("", "", text -> text.replace("fence_xvm", "Dummy")), "has no device");
	}

	@ParameterizedTest
	@CsvSource({ "1, error", "5, not installed", "6, not configured" })
	void aFailedDependencyIsQuotedWithoutItsPassword(int code, String result) {
		String cib = settled("", FAILED.formatted(code), text -> text);
		assertCured(cib, "(start: " + result + "): \"(hidden) is refused\"");
		assertEquals(List.of("app comes after disk in stack"), why(cib).chains().getFirst().links());
		assertEquals(code == 6 ? List.of("a", "b") : List.of("a"), why(cib).chains().getFirst().nodes());
	}

	@Test
	void hereAndNotThere() {
		UnaryOperator<String> online = text -> text.replace("standby=on", "standby=off");
		assertTrue(why(settled("", "", text -> text)).sentences().contains("unstandby b"));
		assertTrue(why(settled("location stack prefers a score=50", "", online)).sentences().contains("a by 50"));
		assertTrue(why(settled("", "", online)).sentences().startsWith("Cannot tell why not on"));
	}
}
