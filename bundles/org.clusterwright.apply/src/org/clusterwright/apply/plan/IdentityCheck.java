package org.clusterwright.apply.plan;

import static org.clusterwright.model.text.AdvisedCommand.command;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.apply.nodes.AdvisedOption;
import org.clusterwright.apply.nodes.Fact;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.core.bundle.export.BundleExport;
import org.clusterwright.formats.osrelease.OsRelease;
import org.clusterwright.formats.setup.DebianUpgrade;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.effective.EffectiveNode;

/** Refuses unless each name leads to the right machine, and the design is the right one for it. */
public final class IdentityCheck {
	private static final Pattern VERSION = Pattern
			.compile("<cib\\s[^>]*\\bepoch=\"(\\d{1,18})\"|<cluster\\s[^>]*\\bconfig_version=\"(\\d{1,18})\"");

	private final Draft draft;

	public IdentityCheck(Draft draft) {
		this.draft = draft;
	}

	void run() {
		Stream.of(Skip.values()).filter(draft.state()::skips)
				.forEach(skip -> draft.note("Not checked, because of --skip: " + skip.word() + "."));
		if (!draft.isSimulated()) {
			BundleExport.whyIncomplete(draft.design().parsed(), List.of())
					.ifPresent(why -> draft.refuse(RefusalCode.DESIGN, why));
		}
		for (EffectiveNode node : draft.cluster().nodes()) {
			String name = node.name().value();
			Optional<SurveyedNode> state = draft.state().node(name);
			if (draft.absentNodes().contains(name)) {
				continue;
			} else if (state.isEmpty()) {
				draft.refuse(RefusalCode.UNREACHABLE,
						name + " cannot be reached: " + draft.state().unreachable().get(name)
						+ ". Every node of the design must answer." + (draft.design().software().hasCib()
								? " If it is down, use " + AdvisedOption.WITHOUT.with(name) + "." : ""));
			} else if ((mayBeUnnamed(state.get()) || checkName(node, state.get())) && checkMachine(node, state.get())
					&& (mayUpgrade(state.get()) || checkStack(state.get()))) {
				checkCluster(state.get());
			}
		}
	}

	private boolean mayUpgrade(SurveyedNode state) {
		if (!draft.needsUpgrade(state.name())) {
			return false;
		}
		Fact<String> answer = state.answer(StackUpgrade.HEADING);
		if (!draft.isOffline() && answer.ifKnown().isEmpty() && !answer.isUnknown()) {
			draft.refuse(RefusalCode.WRONG_MACHINE, state.name() + (state.hasMark(Marks.UPGRADE)
					? " is halfway through its upgrade" : " runs debian12") + ", and the design is for debian13. "
					+ "To upgrade the nodes in place, one at a time, use " + command("apply", "--upgrade")
					+ ". If the design is wrong, correct its stack.");
		}
		return true;
	}

	/** If it is not, the draft is refused. During an upgrade, the design may be for either release. */
	public boolean isRightMachine(EffectiveNode node, SurveyedNode state) {
		String wanted = draft.cluster().stack().name().toString();
		boolean isMixed = !draft.isSimulated() && (draft.needsUpgrade(state.name())
				|| DebianUpgrade.leads(wanted, state.stack().orElse("")) && !draft.state().notUpgraded().isEmpty());
		return checkName(node, state) && checkMachine(node, state) && (isMixed || checkStack(state));
	}

	/** {@link NodeNaming} then judges its name, so that the other obstacles of the build are found with it. */
	private boolean mayBeUnnamed(SurveyedNode state) {
		return draft.design().software().hasCib() && draft.isNew(state);
	}

	private boolean checkName(EffectiveNode node, SurveyedNode state) {
		String uname = node.systemName().value();
		if (!NodeNaming.hasName(node, state)) {
			draft.refuse(RefusalCode.WRONG_MACHINE,
					"The machine that answers for " + state.name() + " is " + state.fact("uname") + ", not "
					+ uname + ". Check the address and your SSH configuration. " + (draft.isNew(state)
							? "If it is the right machine, set its host name."
							: "A node is never renamed: remove it and add it."));
			return false;
		}
		return true;
	}

	private boolean checkMachine(EffectiveNode node, SurveyedNode state) {
		if (state.isSimulated() != draft.isSimulated()) {
			draft.refuse(RefusalCode.WRONG_MACHINE,
					state.name() + " is a real machine, and other nodes are those of a practice cluster. "
					+ "Check your SSH configuration.");
			return false;
		}
		List<String> macs = draft.cluster().hardware().nics(node).stream().flatMap(nic -> nic.mac().stream())
				.map(mac -> mac.value().lowerCase()).toList();
		if (!state.isSimulated() && !draft.isOffline() && !draft.state().skips(Skip.MACS) && !macs.isEmpty()
				&& Collections.disjoint(macs, state.lines("macs"))) {
			draft.refuse(RefusalCode.WRONG_MACHINE,
					"The machine that answers for " + state.name() + " has none of its MAC addresses. "
					+ "Check that it is the right machine, or correct the design. For a test cluster, use --skip "
					+ "macs.");
			return false;
		}
		return true;
	}

	private boolean checkStack(SurveyedNode state) {
		String wanted = draft.cluster().stack().name().toString();
		if (!draft.cluster().stack().name().hasSystem() && !draft.isOffline() && !state.isSimulated()) {
			return checkVersions(state);
		}
		Optional<String> stack = draft.isOffline()
				? draft.previous().map(previous -> previous.cluster().stack().name().toString())
				: state.practiceStack().or(() -> stackOf(state, wanted));
		if (stack.isEmpty()) {
			return false;
		}
		String found = stack.get();
		if (found.equals(wanted)) {
			return true;
		}
		draft.refuse(RefusalCode.WRONG_MACHINE,
				state.name() + " runs " + found + ", and the design is for " + wanted + ". " + (state.isSimulated()
				? "Add --stack " + found + ", as when the practice cluster was started."
				: "If the design is wrong, correct its stack. "
						+ "Apply upgrades in place only the members of a cluster, from debian12 to debian13. "
						+ "Otherwise reinstall the machine, or build a new cluster; "
						+ "\"clusterwright migrate\" converts the design."));
		return false;
	}

	/** Any system will do, if it has a cluster of the generation that the design states. */
	private boolean checkVersions(SurveyedNode state) {
		String answer = state.answer("versions").value().orElse("");
		Optional<ClusterVersions> reported = ClusterVersions.pacemakerIn(answer).flatMap(pacemaker -> ClusterVersions
				.corosyncIn(answer).map(corosync -> new ClusterVersions(pacemaker, corosync)));
		Optional<String> why = reported.isPresent() ? whyNot(reported.get())
				: Optional.of(" does not tell its versions of Pacemaker and corosync. Check that \""
						+ ClusterVersions.COMMAND + "\" works there. Clusterwright cannot install them, because "
						+ ClusterVersions.NO_SYSTEM + ".");
		why.ifPresent(text -> draft.refuse(RefusalCode.WRONG_MACHINE, state.name() + text));
		return why.isEmpty();
	}

	private Optional<String> whyNot(ClusterVersions found) {
		ClusterVersions wanted = draft.cluster().stack().versions(draft.cluster()).orElseThrow();
		String has = " has Pacemaker " + found.pacemaker() + " and corosync " + found.corosync();
		if (found.pacemakerIsBefore("1.1.13") || found.corosyncIsBefore("2.3")) {
			return Optional.of(has + ". Only the tools of Pacemaker 1.1.13, corosync 2.3 and later versions can check "
					+ "and make a change. Use \"clusterwright generate\", and load the files yourself.");
		}
		if (found.pacemakerGeneration().equals(wanted.pacemakerGeneration())
				&& found.corosyncGeneration().equals(wanted.corosyncGeneration())) {
			return Optional.empty();
		}
		return Optional.of(has + ", and the design is for " + wanted.pacemaker() + " and " + wanted.corosync()
				+ ". If all nodes have those, write \"" + ClusterVersions.PACEMAKER_KEY + " " + found.pacemaker()
				+ "\" and \"" + ClusterVersions.COROSYNC_KEY + " " + found.corosync()
				+ "\" in the design. Otherwise finish the update first.");
	}

	/** If there is none, the draft is refused. */
	private Optional<String> stackOf(SurveyedNode state, String wanted) {
		Optional<String> unknown = state.osRelease().whyUnknown().or(state.redhatRelease()::whyUnknown);
		if (unknown.isPresent()) {
			draft.refuse(RefusalCode.UNSEEN,
					"The system of " + state.name() + " is not known: " + unknown.get() + ". Correct that there.");
			return Optional.empty();
		}
		OsRelease system = OsRelease.read(state.osRelease().value().orElse(""));
		String redhat = state.redhatRelease().value().orElse("").strip();
		Optional<String> stack = system.stack(redhat).map(Object::toString);
		if (stack.isEmpty()) {
			String title = Stream.of(system.title(), redhat).flatMap(String::lines).findFirst()
					.orElse("an unknown system");
			draft.refuse(RefusalCode.WRONG_MACHINE,
					state.name() + " runs " + title + ", and the design is for " + wanted
					+ ". No stack is made for that system. Check that it is the right machine, or reinstall it. "
					+ "If it runs Pacemaker already, write \"stack other\".");
		}
		return stack;
	}

	private void checkCluster(SurveyedNode state) {
		Optional<String> other = draft.clusterName(state).filter(name -> !name.equals(draft.design().name()));
		if (other.isPresent()) {
			draft.refuse(RefusalCode.WRONG_MACHINE,
					state.name() + " belongs to the cluster " + other.get() + ", and the design is for "
					+ draft.design().name() + ". A cluster is never renamed or taken over; see --replace-cluster "
					+ "in the bundle's install.sh.");
			return;
		}
		Matcher installed = VERSION.matcher(state.file(draft.cluster().stack().configuration().path()).orElse(""));
		long version = draft.cluster().version().value();
		if (installed.find() && !draft.isRollback()) {
			long found = Long.parseLong(installed.group(installed.group(1) == null ? 2 : 1));
			if (found > version) {
				draft.refuse(RefusalCode.CHANGED,
						"The nodes have version " + found + " of the design, and this is version " + version
						+ ". Use the newest design, or raise its version. To go back, use rollback.");
			}
		}
	}
}
