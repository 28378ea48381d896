package org.clusterwright.tests.states;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

import org.clusterwright.apply.act.AttachCopy;
import org.clusterwright.apply.act.CibCommand;
import org.clusterwright.apply.act.CibPush;
import org.clusterwright.apply.act.CmanCrash;
import org.clusterwright.apply.act.CmanFencing;
import org.clusterwright.apply.act.CopyFiles;
import org.clusterwright.apply.act.Crash;
import org.clusterwright.apply.act.DiscardChanges;
import org.clusterwright.apply.act.DiscardCopy;
import org.clusterwright.apply.act.EditCib;
import org.clusterwright.apply.act.FenceNode;
import org.clusterwright.apply.act.NetworkGuard;
import org.clusterwright.apply.act.OverrideQuorum;
import org.clusterwright.apply.act.ReadyToStart;
import org.clusterwright.apply.act.Reboot;
import org.clusterwright.apply.act.ReloadCorosync;
import org.clusterwright.apply.act.ReloadFirewall;
import org.clusterwright.apply.act.RenewContainers;
import org.clusterwright.apply.act.RewriteSbd;
import org.clusterwright.apply.act.Standby;
import org.clusterwright.apply.act.StartNodes;
import org.clusterwright.apply.act.StopCluster;
import org.clusterwright.apply.act.StopNode;
import org.clusterwright.apply.act.TrialMove;
import org.clusterwright.apply.act.TrialRestart;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibMount;
import org.clusterwright.apply.cib.ClusterMonitor;
import org.clusterwright.apply.client.ClientLog;
import org.clusterwright.apply.client.ClientOptions;
import org.clusterwright.apply.client.ClientService;
import org.clusterwright.apply.drill.DrillScope;
import org.clusterwright.apply.guard.AwaitSync;
import org.clusterwright.apply.guard.BootFencesNobody;
import org.clusterwright.apply.guard.ClusterIsWhole;
import org.clusterwright.apply.guard.CopiesAreCurrent;
import org.clusterwright.apply.guard.CopyDisk;
import org.clusterwright.apply.guard.DrbdCopies;
import org.clusterwright.apply.guard.DrbdCopy;
import org.clusterwright.apply.guard.DrbdOutlivesCrash;
import org.clusterwright.apply.guard.Guards;
import org.clusterwright.apply.guard.IdleServices;
import org.clusterwright.apply.guard.LoginsRemain;
import org.clusterwright.apply.guard.NoBlankCopy;
import org.clusterwright.apply.guard.NodeCanBeFenced;
import org.clusterwright.apply.guard.NodeIsBlank;
import org.clusterwright.apply.guard.NodeIsGone;
import org.clusterwright.apply.guard.NodeIsSilent;
import org.clusterwright.apply.guard.NodesAreOnline;
import org.clusterwright.apply.guard.QuorumRemains;
import org.clusterwright.apply.guard.QuorumReturns;
import org.clusterwright.apply.guard.ReplicaIsCurrent;
import org.clusterwright.apply.guard.ReplicasAreReady;
import org.clusterwright.apply.guard.ReplicasOutliveCrash;
import org.clusterwright.apply.guard.SbdTrustsQuorum;
import org.clusterwright.apply.guard.ServicesRemain;
import org.clusterwright.apply.guard.ServicesRun;
import org.clusterwright.apply.guard.StorageCondition;
import org.clusterwright.apply.guard.VersionCanJoin;
import org.clusterwright.apply.job.FolderUpdate;
import org.clusterwright.apply.job.Job;
import org.clusterwright.apply.job.JobPlanner;
import org.clusterwright.apply.plan.CmanHealth;
import org.clusterwright.apply.plan.OfflineState;
import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.NodeStorage;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Precondition;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.formats.setup.CopyFilesStep;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.sbd.SbdHeader;
import org.clusterwright.status.PlannedCluster;
import org.clusterwright.status.readers.CrmMon;
import org.clusterwright.status.readers.InService;
import org.clusterwright.status.state.ReportedState;
import org.clusterwright.status.state.ResourceState;
import org.clusterwright.tests.Designs;

/** Calls a judge or an act by its word in a case of {@link GuardsTest}. A word is followed by a node and an option. */
final class GuardCalls {
	private static final String PREFIX = "^(?:offline |applying |rolling-back |practice |)"
			+ "(external |tiebreaker |pair |single |foreign |ping |quorum |no-volume |flush |checked |"
			+ "container |fresh-container |disabled-container |)";

	final List<String> answers = new ArrayList<>();
	private final Draft draft;
	private final ModelSite site;
	private final PredictedCluster forecast;
	private final StepBuilder step;
	private final String service;
	private String node;
	private String uname;
	private String option;
	private Optional<ChangePlan> job = Optional.empty();

	/** The calls can begin with a mode, such as "offline" or "applying", and a variant of {@link Layout#design}. */
	GuardCalls(ModelSite site, String calls) throws IOException {
		this.site = site;
		Layout layout = site.cluster.hasOldDesign ? Layout.TWO : site.cluster.layout;
		String variant = Texts.first(PREFIX, calls).strip();
		Design design = calls.startsWith("practice") ? layout.design().simulated()
				: layout.design(variant.isEmpty() ? "unchanged" : variant);
		boolean isOffline = calls.startsWith("offline");
		ClusterState state = isOffline ? OfflineState.of(design, design) : site.survey();
		draft = new Draft(new Draft.Inputs(design, Optional.of(design), state.leavingOut(state.unreachable().keySet()),
				SecretSource.NONE, isOffline, calls.startsWith("rolling-back")));
		forecast = new PredictedCluster(draft, calls.startsWith("applying") ? new LiveCib(draft)
				: LiveCib.asFound(draft),
				Optional.of(site.shells()).filter(_ -> !isOffline));
		step = draft.step(StepKind.CHECK, "The act");
		service = layout.service();
		for (String call : calls.replaceFirst(PREFIX, "").split(", ")) {
			String[] words = call.split(" ", 3);
			node = words.length > 1 ? words[1] : "node1";
			uname = node.startsWith("node") ? node + ".example.com" : node;
			option = words.length > 2 ? words[2] : "";
			if (words[0].endsWith("?")) {
				answers.add(String.valueOf(judge(words[0])));
			} else if (words[0].equals("job")) {
				job = Optional.of(planJob(Job.Kind.valueOf(words[1]), design, state));
			} else {
				act(words[0]);
			}
		}
	}

	ChangePlan plan() {
		return job.orElseGet(() -> draft.build(List.of()));
	}

	/** The option is the job's node, or "without NODE". */
	private ChangePlan planJob(Job.Kind kind, Design design, ClusterState state) throws IOException {
		List<String> words = List.of(option.replaceAll("--moves-only|--switch \\S+", "").strip().split("without "));
		site.clients = new ClientLog(ClientOptions.USUAL, kind == Job.Kind.DRILL);
		DrillScope scope = new DrillScope(option.contains(DrillScope.MOVES_ONLY),
				Texts.first("--switch (\\S+)", option));
		return JobPlanner.plan(new Job(kind, words.getFirst(), "", words.subList(1, words.size()), scope), design,
				state, site.shells()).plan();
	}

	private Object judge(String word) throws IOException {
		return switch (word) {
		case "faults?" -> new DrbdCopies(draft).faults();
		case "opens?" -> ReloadFirewall.opens(edited(option.split("~")));
		case "drbd-used?" -> new DrbdCopies(draft).isUsed();
		case "has-copies?" -> new StartNodes(forecast).hasCopies();
		case "stale-marks?" -> draft.node(node).staleMarks();
		case "in-service?" -> monitor().inService() + ", without a primary: " + monitor().report().resources().stream()
				.filter(top -> new ReportedState(monitor().report()).primitives(top)
						.anyMatch(ResourceState::lacksPrimary)).map(CrmMon.Resource::id).toList();
		case "lost?" -> InService.lost(monitor().report().resources(), monitor().report().resources(), Set.of(uname));
		case "idle?" -> new IdleServices(forecast.live(), monitor()).find(forecast).stream()
				.map(idle -> (idle.isExplained() ? "explained: " : "FAULT: ") + idle.sentence()).toList();
		case "addresses?" -> NodeIsSilent.of(draft, site.shells(), node).addresses();
		case "copy?" -> copy(node).map(one -> one.text() + (one.isStandAlone() ? " Alone." : "")).orElse("down");
		case "to-be-ended?" -> new TreeMap<>(forecast.ownProperties());
		case "peers?" -> disks().getFirst().others();
		case "disabled?" -> CibPush.isDisabled(forecast.cib().configuration().byId().get(node));
		case "no-updates?" -> readEmptyUpdates(designOn(node));
		case "disk?" -> describe(disks().getFirst());
		default -> {
			Precondition condition = condition(word);
			yield condition.violation(draft.state()).map(text -> condition.code().id() + ": " + text)
					.or(() -> condition.awaited(draft.state()).map("waits: "::concat)).orElse("holds");
		}
		};
	}

	private static Design designOn(String stack) {
		return Design.despiteErrors(Designs.LANGUAGE.validate("cluster c { stack " + stack + "  node a  node b }"))
				.orElseThrow();
	}

	/** The folder is what collect writes if it finds no update. */
	private static String readEmptyUpdates(Design design) throws IOException {
		Path folder = Files.createTempDirectory("updates");
		Path record = folder.resolve("COLLECTED");
		try {
			Files.write(record, List.of("clusterwright-updates\t1", "stack\t" + design.cluster().stack().name(),
					"end"));
			return "accepted " + FolderUpdate.read(folder, design, false).updates().count();
		} catch (IOException e) {
			return e.getMessage().replace(folder.toString(), "FOLDER");
		} finally {
			Files.delete(record);
			Files.delete(folder);
		}
	}

	private Precondition condition(String word) throws IOException {
		List<String> others = draft.unames(draft.members()).stream().filter(other -> !other.equals(uname)).toList();
		return switch (word) {
		case "copies-remain?" -> Guards.copiesRemain(draft, node);
		case "current?" -> Guards.copyIsCurrent(draft, service, uname);
		case "empty?" -> Guards.nodesAreEmpty(List.of(uname));
		case "in-standby?" -> Guards.standbyHasBegun(List.of(uname));
		case "no-member?" -> Guards.isNoMember(uname);
		case "fenced?" -> Guards.isFenced(node, uname);
		case "stopped?" -> Guards.clusterIsStopped(List.of(node));
		case "sbd-outlives?" -> Guards.sbdOutlives(node);
		case "sbd-on-quorum?" -> Guards.sbdLivesOnQuorum(List.of(node));
		case "sbd-trusts?" -> new SbdTrustsQuorum(List.of(node), Long.parseLong(option));
		case "replica?" -> new ReplicaIsCurrent(ModelCluster.REPLICA, uname, false);
		case "copies-current?" -> new CopiesAreCurrent(draft);
		case "boot?" -> new BootFencesNobody(node);
		case "logins-stay?" -> LoginsRemain.whileServicesMove();
		case "gone?" -> new NodeIsGone(node, uname);
		case "blank?" -> new NodeIsBlank(node, option.equals("build"));
		case "silent?" -> NodeIsSilent.of(draft, site.shellsWithout(node), node);
		case "seen-off?" -> NodeIsSilent.of(draft, site.shells(), node).vouchedFor();
		case "online?" -> new NodesAreOnline(List.of(uname), others);
		case "quorum-remains?" -> new QuorumRemains(node, uname);
		case "quorum-returns?" -> new QuorumReturns(node);
		case "replicas-ready?" -> new ReplicasAreReady(uname);
		case "services-remain?" -> option.equals("as-forecast") ? ServicesRemain.asForecast(forecast, uname)
				: new ServicesRemain(site.shells(), uname, Set.of());
		case "canceled?" -> new ServicesRemain(site.canceledShells(), uname, Set.of());
		case "services-run?" -> new ServicesRun(forecast, Set.of(option));
		case "no-blank-copy?" -> new NoBlankCopy(node);
		case "whole?" -> new ClusterIsWhole(draft.design().nodeNames());
		case "logins-remain?" -> new LoginsRemain(node, !option.equals("fenced"));
		case "drbd-outlives?" -> new DrbdOutlivesCrash(draft, node);
		case "replicas-outlive?" -> new ReplicasOutliveCrash(uname);
		case "fenceable?" -> new NodeCanBeFenced(draft, site.shells(), node);
		case "can-join?" -> new VersionCanJoin(draft, node);
		case "storage?" -> new StorageCondition("", List.of(node), (_, _) -> Optional.of("its own fault"));
		default -> throw new IllegalArgumentException(word);
		};
	}

	private void act(String word) throws IOException {
		List<String> here = List.of(node);
		switch (word) {
		case "reload-corosync" -> new ReloadCorosync(draft, draft.members()).add(step,
				List.of(changed(node, Machine.COROSYNC_CONF)), "corosync -t");
		case "need-votes" -> new ReloadCorosync(draft, here).needAllVotes();
		case "reload-firewall" -> new ReloadFirewall(draft).add(step, List.of(edited(option.split("~"))));
		case "keep-port" -> new ReloadFirewall(draft).addKeeping(step, List.of(edited(option.split("~"))),
				Map.of(node, List.of(option.split("~")[1])));
		case "release-port" -> new ReloadFirewall(draft).addRelease(step, List.of(edited(option.split("~"))), here);
		case "copy-back" -> copyFiles().add(step, List.of(), CopyFilesStep.call("back", "/srv/wal"),
				List.of("true"));
		case "before-restart" -> forecast.beforeRestart().add(new ShellActions.Run(Risk.DATA, here, option));
		case "start-by-hand" -> copyFiles().addStartByHand(step, Optional.empty());
		case "renew" -> renewContainers();
		case "require" -> step.requires(condition(option));
		case "check-services" -> step.add(new ServicesRun(forecast, Set.of()));
		case "stop-node" -> new StopNode(forecast, node, uname).add(step, StopNode.Sequel.valueOf(option));
		case "stop-blank" -> StopNode.addOnBlankNodes(draft, step, here);
		case "stop-cluster" -> new StopCluster(forecast, draft.members()).addSteps();
		case "stop-for-change" -> new StopCluster(forecast, draft.nodes()).addForChange(step);
		case "standby" -> new Standby(forecast, node, uname).addForOperator(step, "node1");
		case "end-standby" -> new Standby(forecast, node, uname).addEnd(step);
		case "start" -> new StartNodes(forecast).add(step, here, draft.members().size());
		case "return" -> new StartNodes(forecast).addReturn(step, node, option.equals("updated"),
				() -> draft.note("The caller's checks."));
		case "ready" -> edit(option).requireReadiness();
		case "before-update" -> ReadyToStart.requireForUpdate(forecast, here);
		case "before-load" -> ReadyToStart.addBeforeLoad(forecast, step, this::edited);
		case "await-copies" -> new StartNodes(forecast).awaitCopies(step, node);
		case "await-sync" -> step.add(AwaitSync.of(here, replica()));
		case "start-alone" -> new OverrideQuorum(forecast, here, draft.absentNodes()).add(step);
		case "reboot" -> Reboot.addForFiles(draft, step, here, Optional.empty());
		case "arm" -> new NetworkGuard(draft, here, List.of(changed(node, "/etc/network/interfaces"),
				changed(node, "/etc/hosts"), changed("other", "/etc/netplan/other.yaml"))).arm(step);
		case "follow" -> new NetworkGuard(draft, here, List.of()).followLogins(step, renumbered());
		case "disarm" -> new NetworkGuard(draft, here, List.of()).confirm(step);
		case "fence" -> new FenceNode(forecast, node).addFence();
		case "confirm" -> new FenceNode(forecast, node).addConfirmation();
		case "cman-fence" -> new CmanFencing(draft, node).fence();
		case "crash" -> new Crash(forecast, node).add();
		case "cman-crash" -> new CmanCrash(draft, site.shells(), node).add(CmanHealth.asFound(draft));
		case "cman-confirm" -> new CmanFencing(draft, node).confirm(site.shells());
		case "maintenance" -> EditCib.addMaintenance(forecast, step);
		case "forget" -> EditCib.addForget(forecast, step, uname);
		case "push", "push-stop" -> CibPush.add(forecast, step, node, this::edited, "",
				word.equals("push") ? List.of() : List.of(ModelCluster.APP));
		case "discard-changes" -> new DiscardChanges(service, copy(node).orElseThrow(), draft.members().stream()
				.filter(other -> !other.equals(node)).flatMap(other -> copy(other).stream()).toList())
				.add(step, option.isEmpty() ? Optional.empty() : Optional.of(edit(option)),
						peer -> peer.split("\\.")[0]);
		case "check-sbd" -> sbd().addChecks(step, draft.nodes());
		case "rewrite-sbd" -> sbd().addWhileRunning(forecast, step);
		case "format-sbd", "set-up-sbd" -> sbd().addWhileStopped(step, word.equals("set-up-sbd"));
		case "drill-move", "drill-home", "drill-cleanup", "drill-restart" -> actInDrill(word);
		default -> actOnStorage(word);
		}
	}

	/** The option names the service. */
	private void actInDrill(String word) throws IOException {
		site.clients = new ClientLog(ClientOptions.USUAL, true);
		ClientService moved = ClientService.all(forecast.cib(), monitor(), forecast.live()::serviceName).stream()
				.filter(one -> one.isCalled(option.isEmpty() ? service : option)).findFirst().orElseThrow();
		switch (word) {
		case "drill-move" -> TrialMove.add(forecast, "The move", moved, uname,
				option.isEmpty() ? TrialMove.primariesNeedingPeople(forecast).keySet() : Set.of());
		case "drill-home" -> TrialMove.addInCase(forecast, step, Map.of(moved, uname));
		case "drill-cleanup" -> draft.note("Found: " + TrialMove.addCleanup(forecast));
		default -> new TrialRestart(forecast, node).add(new ShellActions.Run(Risk.NONE, List.of(node), "true"));
		}
	}

	private void actOnStorage(String word) throws IOException {
		switch (word) {
		case "wipe" -> new DiscardCopy(disks()).wipeMetadata(step);
		case "create" -> new DiscardCopy(disks()).createMetadata(step);
		case "attach" -> AttachCopy.toBeFilled(step, replica(), designed());
		case "attach-by-pacemaker" -> AttachCopy.byPacemaker(step, replica(), designed(), List.of("drbd-" + service));
		case "attach-first" -> AttachCopy.forFirstTime(step, List.of(replica()), List.of(designed()));
		case "adjust" -> Stream.of(AttachCopy.adjustOnlyOptions(service), AttachCopy.adjustOnlyPeers(service))
				.forEach(answers::addAll);
		default -> edit(word).add(step, "node1", List.of(option));
		}
	}

	/** The option edits the cluster's CIB first, since no layout has a container. */
	private void renewContainers() throws IOException {
		forecast.note(this::edited);
		RenewContainers containers = new RenewContainers(forecast, node);
		containers.add(step);
		containers.addStartByHand(step);
	}

	private RewriteSbd sbd() {
		return new RewriteSbd(draft,
				option.isEmpty() ? List.of() : List.of(new SbdHeader("/dev/disk/by-id/" + option, 30, 60)));
	}

	private EditCib edit(String word) throws IOException {
		EditCib edit = new EditCib(forecast, "node1");
		switch (word) {
		case "ban" -> edit.run(List.of(CibCommand.ban(draft.cluster(), service, uname, false)));
		case "unstandby" -> edit.run(List.of(CibCommand.attribute("--node " + uname, "standby", Optional.empty())));
		case "manage" -> edit.run(List.of(CibCommand.attribute("", "maintenance-mode", Optional.empty())));
		case "restart" -> edit.restart(option.isEmpty() ? service : option);
		case "cleanup" -> edit.cleanUp(List.of(""), forecast.cib());
		case "forget-fencing" -> {
			edit.forgetFencing(uname);
			edit.cleanUp(List.of(), forecast.cib());
		}
		case "promote-on" -> edit.run(List.of(CibCommand.move(designOn("other  pacemaker-version " + node).cluster(),
				"drbd-" + service + "-clone", "node2.example.com", true)));
		case "move" -> {
			edit.runBriefly(CibCommand.move(draft.cluster(), service, uname, false), "cli-prefer-" + service);
			edit.release();
		}
		default -> throw new IllegalArgumentException(word);
		}
		return edit;
	}

	/** The option is PATTERN~REPLACEMENT. */
	private CibElement edited(CibElement cib) {
		String[] edit = option.split("~", -1);
		return CibElement.parse(cib.xml().replaceAll(edit[0], edit[1])).orElseThrow();
	}

	private static FileChange changed(String name, String path) {
		return new FileChange(name, path, Optional.empty(), Optional.of(""), "", Set.of(), false, false);
	}

	/** @param parts the path, the old text and the new one, with a semicolon between lines */
	private FileChange edited(String[] parts) {
		return new FileChange(node, parts[0], Optional.of(parts[1].replace(';', '\n')),
				Optional.of(parts[2].replace(';', '\n')), "", Set.of(), false, false);
	}

	/** The option has "DEVICE=ADDRESS,..." before and after, and then the same for node1. "!" asks for a netmask. */
	private List<FileChange> renumbered() {
		String[] texts = option.replaceAll("(\\w+)=([\\d.]+),?", "iface $1 inet static\naddress $2/24\n")
				.replace("/24\n!", "\nnetmask 255.255.255.0\n").split("~", -1);
		List<FileChange> files = new ArrayList<>();
		for (int i = 0; i < texts.length; i += 2) {
			files.add(new FileChange(i == 0 ? node : "node1", "/etc/network/interfaces.d/c", Optional.of(texts[i]),
					Optional.of(texts[i + 1]), "", Set.of(), false, false));
		}
		return files;
	}

	private CopyFiles copyFiles() {
		return new CopyFiles(forecast, node, Optional.of(CibMount.all(forecast.cib()).getLast()),
				List.of(option.split(" ")));
	}

	private ClusterMonitor monitor() {
		return forecast.monitor().orElseThrow();
	}

	private ReplicatedResource replica() {
		return draft.cluster().replication().resources().getFirst();
	}

	private EffectiveNode designed() {
		return draft.design().node(node).orElseThrow();
	}

	private List<CopyDisk> disks() {
		return CopyDisk.on(replica(), designed());
	}

	private Optional<DrbdCopy> copy(String name) {
		return DrbdCopy.of(draft.node(name), PlannedCluster.of(draft.cluster()).replicas().getFirst());
	}

	private List<String> describe(CopyDisk disk) {
		Function<String, NodeStorage> nodes = name -> NodeStorage.of(draft.node(name));
		return Map.of("filled", disk.isFilled(nodes.apply(node)), "metadata", disk.hasMetadata(nodes, false), "void",
				disk.hasVoidMetadata(nodes, false), "void if new", disk.hasVoidMetadata(nodes, true), "falsely current",
				disk.isFalselyCurrent(nodes)).entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey)
				.sorted().toList();
	}
}
