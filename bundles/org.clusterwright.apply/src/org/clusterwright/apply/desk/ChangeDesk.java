package org.clusterwright.apply.desk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.clusterwright.apply.ClusterChanges;
import org.clusterwright.apply.ClusterChanges.Consent;
import org.clusterwright.apply.backup.BackupFile;
import org.clusterwright.apply.backup.ClusterBackup;
import org.clusterwright.apply.drift.Adoption;
import org.clusterwright.apply.drift.Drift;
import org.clusterwright.apply.drill.DrillOutcome;
import org.clusterwright.apply.drill.DrillRecord;
import org.clusterwright.apply.drill.DrillReport;
import org.clusterwright.apply.job.FolderUpdate;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.offline.Baseline;
import org.clusterwright.apply.operate.ActionPlan;
import org.clusterwright.apply.operate.ActionResult;
import org.clusterwright.apply.operate.ClusterActions;
import org.clusterwright.apply.operate.ReadOnlyMark;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.apply.run.ApplyOutcome;
import org.clusterwright.apply.run.ApplyProgress;
import org.clusterwright.apply.run.Proposal;
import org.clusterwright.apply.state.Backup;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.status.live.DesignNode;
import org.clusterwright.status.live.Place;

/**
 * Plans, applies and reads for the text of a design. Each call makes its own connections and ends them, so none goes
 * stale while the user reads a plan. All calls are slow, and end early when the thread is interrupted.
 *
 * @param designFile identifies the design's own practice cluster; empty for any other cluster
 * @param folder     from which plans and applies take packages, images and files, as with {@code --packages}
 */
public record ChangeDesk(Supplier<ClusterLanguage> language, Shells.Login login, Place place,
		Optional<Path> designFile, Optional<Path> folder) {

	/** @param rollback the number of the journal entry that the text is from, or 0 */
	public PlanReport plan(String text, Map<String, String> secrets, int rollback) throws IOException {
		try (ClusterChanges changes = open()) {
			changes.planUpgrades();
			return plan(changes, design(text), secrets, rollback);
		}
	}

	/**
	 * Plans toward the same design, or from the same backup.
	 *
	 * @param leftFiles the paths whose files the services may go on without
	 */
	public PlanReport planAgain(PlanReport report, Map<String, String> secrets, List<String> without,
			List<String> leftFiles, Set<Skip> skipped) throws IOException {
		try (ClusterChanges changes = open()) {
			changes.skip(skipped);
			changes.planUpgrades();
			changes.leaveOut(without);
			changes.leaveFiles(leftFiles);
			report.backup().ifPresent(changes::restore);
			return plan(changes, report.backup().isPresent() ? readable(report.text()) : design(report.text()), secrets,
					report.rollback());
		}
	}

	/** Returns what a restore would not bring back. The text only says where the nodes are. */
	public List<String> backUp(String text, Path file, String passphrase) throws IOException {
		try (ClusterChanges changes = open()) {
			ClusterBackup.Result result = changes.backup(readable(text), SecretSource.NONE);
			BackupFile.write(result.backup(), file, passphrase);
			return result.gaps();
		}
	}

	/** @param text of the design whose connections are used */
	public PlanReport planRestore(String text, Path file, String passphrase) throws IOException {
		Backup backup = BackupFile.read(file, passphrase);
		String name = readable(text).name();
		if (!backup.cluster().equals(name)) {
			throw new Refusal(RefusalCode.WRONG_MACHINE, "this is " + backup + ", and the design is for " + name);
		}
		try (ClusterChanges changes = open()) {
			changes.restore(backup);
			return plan(changes, ClusterBackup.designIn(backup, language.get()), Map.of(), 0);
		}
	}

	/** @param text only says where the nodes are */
	public PlanReport planRollback(String text, int entry) throws IOException {
		try (ClusterChanges changes = open()) {
			Design design = design(text);
			return plan(changes, changes.earlierDesign(design, changes.history(design), entry), Map.of(), entry);
		}
	}

	/** The design of the last apply that ran to its end. */
	public Baseline lastApplied(String text) throws IOException {
		try (ClusterChanges changes = open()) {
			Design design = design(text);
			List<JournalEntry> history = changes.history(design);
			JournalEntry last = history.reversed().stream().filter(entry -> entry.job().isEmpty() && entry.isComplete())
					.findFirst().orElseThrow(() -> new IOException("Nothing has been applied to this cluster yet."));
			return new Baseline(place + ": applied by " + last.who() + " at " + last.started(),
					changes.designOf(design, last.number()));
		}
	}

	private PlanReport plan(ClusterChanges changes, Design design, Map<String, String> secrets, int rollback)
			throws IOException {
		useFolder(changes, design);
		Proposal proposal = changes.plan(design, name -> Optional.ofNullable(secrets.get(name)), rollback);
		return PlanReport.of(place, proposal, changes.shells().nodes());
	}

	/** @throws Refusal if it does not start. Once it has, a failure is in the outcome. */
	public ApplyOutcome apply(PlanReport report, Set<Consent> consents, ApplyProgress progress) throws IOException {
		if (report.place() != place) {
			throw new Refusal(RefusalCode.WRONG_MACHINE,
					"this plan was made for " + report.place() + ", and is never applied to " + place);
		}
		Proposal proposal = report.proposal();
		mark(proposal.design()).check();
		try (ClusterChanges changes = open()) {
			changes.planUpgrades();
			changes.leaveOut(report.without());
			changes.leaveFiles(report.leftFiles());
			changes.skip(report.skipped());
			useFolder(changes, proposal.design());
			for (DesignNode node : report.logins()) {
				changes.shells().add(node);
			}
			// This connects to every node of the plan, including those that leave the cluster.
			changes.survey(proposal.design(), proposal.inputs().secrets(), proposal.rollback() > 0);
			return changes.apply(proposal, consents, progress);
		}
	}

	private void useFolder(ClusterChanges changes, Design design) throws IOException {
		if (folder.isPresent()) {
			changes.useFolder(folder.get(), Optional.empty(), design);
		}
	}

	public void breakLock(String text, String id) throws IOException {
		try (ClusterChanges changes = open()) {
			Design design = readable(text);
			mark(design).check();
			changes.breakLock(design, id);
		}
	}

	/** The applies and the jobs, oldest first. */
	public List<JournalEntry> history(String text) throws IOException {
		try (ClusterChanges changes = open()) {
			return changes.historyWithJobs(design(text));
		}
	}

	public Drift drift(String text) throws IOException {
		try (ClusterChanges changes = open()) {
			return changes.drift(design(text));
		}
	}

	public Adoption adopt(String text, List<Drift.Item> items) throws IOException {
		try (ClusterChanges changes = open()) {
			return Adoption.of(language.get(), changes.survey(design(text), SecretSource.NONE, false), items);
		}
	}

	/** @throws IOException with a message for the user, if the folder has no updates for this design */
	public Request withUpdates(String text, Request update, Path folder) throws IOException {
		return update.from(FolderUpdate.read(folder, readable(text), false));
	}

	public ActionPlan planAction(String text, Request request, Set<Skip> skipped) throws IOException {
		try (Shells shells = new Shells(login)) {
			return actions(shells, text, skipped).plan(request);
		}
	}

	/** @param skipped as for its plan */
	public ActionResult runAction(String text, ActionPlan plan, Set<Skip> skipped, Consumer<String> log,
			BooleanSupplier stopsAfterStep) throws IOException {
		try (Shells shells = new Shells(login)) {
			return actions(shells, text, skipped).run(plan, log, stopsAfterStep);
		}
	}

	/**
	 * @param summary in sentences
	 * @param gaps    what makes the drill incomplete, if it is
	 */
	public record Report(Path page, String summary, List<String> gaps) {
	}

	/** @param hasDesignFile false if the text was only read from the running cluster */
	public Report writeReport(String text, boolean hasDesignFile, DrillRecord record, Path folder) throws IOException {
		DrillReport report = new DrillReport(readable(text), hasDesignFile, record, place);
		return new Report(report.write(folder).getFirst(), report.summary(),
				report.outcome() == DrillOutcome.INCOMPLETE ? report.gaps() : List.of());
	}

	/** A rule that the design breaks must not keep anybody from moving a service at night. */
	private Design readable(String text) throws Refusal {
		Optional<Design> readable = Design.despiteErrors(language.get().validate(text));
		return readable.isPresent() ? readable.get() : design(text);
	}

	private ClusterActions actions(Shells shells, String text, Set<Skip> skipped) throws Refusal {
		Design design = readable(text);
		return new ClusterActions(shells, design, mark(design), skipped);
	}

	private ReadOnlyMark mark(Design design) {
		return new ReadOnlyMark(System.getenv(), design.name(), place);
	}

	private ClusterChanges open() {
		return new ClusterChanges(language.get(), login, place, designFile);
	}

	private Design design(String text) throws Refusal {
		ParsedDesign parsed = language.get().validate(text);
		return Design.of(parsed).orElseThrow(() -> new Refusal(RefusalCode.DESIGN,
				"the design has errors; correct them first."
				+ parsed.findings().stream().filter(Finding::isError).findFirst()
						.map(error -> "\nLine " + error.place().line() + ": " + error.message()).orElse("")));
	}
}
