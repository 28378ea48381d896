package org.clusterwright.core.runbook;

import java.util.List;
import org.clusterwright.core.document.DocumentBuilder;

/** Where the test plan has its place: fencing and the network before there is data, the whole when it is finished. Then the hand-over. */
public final class HandOver {
	public static final String TITLE = "Final tests and hand-over";

	private HandOver() {
	}

	public static void firstRound(RunbookCluster site, DocumentBuilder out) {
		if (!site.isTestable()) {
			return;
		}
		out.chapter("Test fencing and the network");
		out.text("Do this now, before there is any data. The first round of the test plan (`testplan.html` or `testplan.md` in the bundle) covers every node, fence method and switch, with commands, expected log messages and time limits.");
		if (site.nodes().size() > 1) {
			out.warn("Fencing one node proves nothing about the others. A wrong "
					+ (VirtualMachines.areAll(site) ? "name, password or device" : "outlet, password or cable")
					+ " only shows up when you test it.");
		}
		site.nodes().forEach(n -> site.cluster().fencing().methods(n).forEach(m -> out.check(List.of(RunbookCluster.plain(n)), "fenced by " + RunbookCluster.code(m.name()))));
		out.check(List.of(), "first round passed");
		out.fields("Date", "Who");
		out.text("Do not continue until every test has passed.");
	}

	public static void secondRound(DocumentBuilder out) {
		out.chapter(TITLE);
		out.section("The second round of tests");
		out.text("Now that everything is running, do the second round of the test plan. Repeat the first round too, this time with the services running.");
		out.check(List.of(), "second round passed");
	}

	public static void signOff(RunbookCluster site, DocumentBuilder out) {
		out.section("Hand over");
		out.check(site.boxes(), "installed as in this runbook, version " + site.cluster().version().value());
		out.check(List.of(), "the test plan is filled in and kept with this runbook");
		out.check(List.of(), "a printed copy of this runbook is kept next to the machines");
		out.check(List.of(), "the next person knows where the passwords and the design are");
		out.fields("Handed over by", "Accepted by", "Date");
	}
}
