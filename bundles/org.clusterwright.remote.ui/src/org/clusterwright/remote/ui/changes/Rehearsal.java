package org.clusterwright.remote.ui.changes;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.clusterwright.apply.desk.PlanReport;
import org.clusterwright.remote.ui.cluster.LiveClusters;
import org.clusterwright.remote.ui.practice.Practice;
import org.clusterwright.remote.ui.practice.PracticeStart;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.live.Place;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Display;
import org.eclipse.ui.IWorkbenchWindow;

/** Boots a practice cluster from the design that the site had last, and applies the site's change there. */
final class Rehearsal {
	/** The site's passwords never reach a practice cluster. */
	private static final String NEW_PASSWORD = "rehearsal";

	private final Changes site;
	private final PlanReport sitePlan;
	private final Changes practice;
	private final Practice lab;
	private final Runnable bootListener = this::followBoot;
	private boolean isBooting = true;
	private Optional<ApplyRun> run = Optional.empty();
	private Optional<String> failure = Optional.empty();

	private Rehearsal(Changes site, PlanReport sitePlan, Changes practice) {
		this.site = site;
		this.sitePlan = sitePlan;
		this.practice = practice;
		lab = LiveClusters.practice(practice.cluster()).orElseThrow();
	}

	/** @param shown called when the window has turned to the practice cluster */
	static void begin(IWorkbenchWindow window, Changes site, PlanReport plan, Runnable shown) {
		Changes practice = Changes.of(LiveClusters.at(site.cluster(), Place.PRACTICE));
		Practice lab = LiveClusters.practice(practice.cluster()).orElseThrow();
		if (practice.isBusy() || lab.phase() instanceof Practice.Phase.Busy) {
			MessageDialog.openInformation(window.getShell(), Messages.rehearsalTitle, Messages.rehearsalBusy);
			return;
		}
		PracticeStart.beginWith(window, lab, plan.previous().orElseThrow(), plan.stack(), () -> {
			Rehearsal rehearsal = new Rehearsal(site, plan, practice);
			lab.addListener(rehearsal.bootListener);
			site.setRehearsal(rehearsal);
			practice.setRehearsal(rehearsal);
			LiveClusters.show(window, practice.cluster());
			// A connection that was wanted earlier would be reported as failed all through the boot.
			practice.cluster().disconnect();
			shown.run();
		});
	}

	private void followBoot() {
		if (!(lab.phase() instanceof Practice.Phase.Busy)) {
			lab.removeListener(bootListener);
			// The other listeners first give the cluster its login.
			Display.getCurrent().asyncExec(this::plan);
		}
		practice.changed();
	}

	private void plan() {
		isBooting = false;
		if (lab.running().isEmpty()) {
			fail(Messages.rehearsalNoBoot);
			return;
		}
		Map<String, String> secrets = site.secrets().keySet().stream()
				.collect(Collectors.toMap(name -> name, _ -> NEW_PASSWORD));
		practice.makePlan(sitePlan.text(), secrets, sitePlan.rollback(), this::apply);
	}

	private void apply() {
		Optional<PlanReport> report = practice.plan().value();
		if (report.isEmpty()) {
			fail(practice.plan().failure().orElseThrow());
		} else if (!report.get().plan().obstacles().isEmpty()) {
			fail(String.join(" ", report.get().plan().obstacles()));
		} else if (!report.get().proposal().state().isSimulated()) {
			// Nobody is asked before this apply, so it must not reach real machines.
			fail(Messages.rehearsalNoBoot);
		} else {
			practice.apply(report.get(), site::changed);
			run = practice.run();
		}
	}

	private void fail(String why) {
		failure = Optional.of(why);
		site.changed();
		practice.changed();
	}

	void cancelBoot() {
		lab.stop();
	}

	boolean isBooting() {
		return isBooting;
	}

	boolean isOver() {
		return failure.isPresent() || run.filter(apply -> !apply.isRunning()).isPresent();
	}

	boolean isOf(PlanReport plan) {
		return plan.text().equals(sitePlan.text()) && plan.previous().equals(sitePlan.previous());
	}

	LiveCluster site() {
		return site.cluster();
	}

	/** Says how it is going, or how it went and how it differs from the site's plan. */
	void describe(StyledLines lines) {
		Optional<String> why = failure.or(() -> run.flatMap(ApplyRun::failure));
		if (why.isPresent()) {
			lines.error(Messages.rehearsalFailed).sentence(why.get());
		} else if (isOver()) {
			describeResult(run.orElseThrow().report(), lines);
		} else if (lab.phase() instanceof Practice.Phase.Busy busy) {
			lines.heading(Messages.rehearsalBooting).plain(busy.step() + " (" + busy.percent() + "%)");
		} else {
			lines.heading(Messages.rehearsalRunning);
		}
	}

	private void describeResult(PlanReport rehearsed, StyledLines lines) {
		List<String> skipped = sitePlan.stepsMissingFrom(rehearsed);
		List<String> extra = rehearsed.stepsMissingFrom(sitePlan);
		if (rehearsed.plan().steps().isEmpty()) {
			lines.warning(Messages.rehearsalEmpty);
			return;
		}
		if (skipped.isEmpty() && extra.isEmpty()) {
			lines.good(Messages.rehearsalSame);
		} else {
			lines.warning(Messages.rehearsalDifferent);
			skipped.forEach(title -> lines.plain(NLS.bind(Messages.rehearsalSkipped, title)));
			extra.forEach(title -> lines.plain(NLS.bind(Messages.rehearsalExtra, title)));
		}
		if (!Set.copyOf(rehearsed.plan().services()).equals(Set.copyOf(sitePlan.plan().services()))) {
			lines.warning(NLS.bind(Messages.rehearsalServices, rehearsed.plan().summary()));
		}
	}
}
