package org.clusterwright.practice;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.practice.PracticeState.Power;

/**
 * A running practice cluster. It ends with {@link #close} and with the process that started it, however that ends, unless {@link #keep} was called.
 * Every method waits for its result and throws {@link java.io.InterruptedIOException} if the thread is interrupted. For any thread.
 */
public final class PracticeCluster implements AutoCloseable {
	private static final String SSH_CONFIG = SshClientFiles.CONFIG;
	private static final String DESIGN = "design.cluster";
	/** How many nodes it was started with; its limits are made for them. */
	private static final String FIRST_NODES = "first-nodes";
	private static final String AWAIT_SSH = "until : < /dev/tcp/127.0.0.1/22; do sleep 0.1; done 2> /dev/null";
	/** Written last: until then the cluster is still starting. */
	private static final String TROUBLES = "troubles";
	private static final String APPLICATIONS = "applications";
	private static final String SERVERS = "servers";

	/** {@code output} has standard error too; {@code exit} is 124 after a timeout. */
	public record Result(int exit, String output) {
	}

	private final LabDirectory lab;
	private final Room room;
	private final SshClientFiles sshFiles;
	private volatile PracticePlan plan;
	private volatile Parts parts;
	private volatile Supplier<ClusterLanguage> language = ClusterLanguage::new;
	/** The room ends when this script's standard input does; null in a cluster that outlives this object. */
	private Script lifeline;

	private PracticeCluster(LabDirectory lab, PracticePlan plan) {
		this.lab = lab;
		this.plan = plan;
		room = new Room(lab.socket());
		sshFiles = new SshClientFiles(lab);
		parts = Parts.of(plan.cluster());
	}

	/**
	 * Boots the nodes and waits for their resources, building the image first if there is none. It also returns if they do not form a cluster; see {@link #troubles}.
	 *
	 * @param design the file under which {@link #of} finds it; without one, nobody else can
	 */
	public static PracticeCluster up(PracticePlan plan, Optional<Path> design, Progress progress) throws IOException {
		LabDirectory.all();
		PracticeCluster cluster = new PracticeCluster(LabDirectory.create(design), plan);
		boolean started = false;
		try {
			if (design.isPresent() && LabDirectory.of(design.get()).size() > 1) {
				throw new PracticeException("a practice cluster of " + design.get().getFileName() + " is already running or starting");
			}
			cluster.start(progress);
			started = true;
			return cluster;
		} finally {
			if (!started) {
				cluster.down();
			}
		}
	}

	/** The one that runs for a design file. It has the design that was booted or last applied. */
	public static Optional<PracticeCluster> of(Path design, Supplier<ClusterLanguage> language) throws IOException {
		Optional<LabDirectory> found = running(design);
		if (found.isEmpty()) {
			return Optional.empty();
		}
		return Optional.of(new PracticeCluster(found.get(), read(found.get(), language)));
	}

	private static PracticePlan read(LabDirectory lab, Supplier<ClusterLanguage> language) throws PracticeException {
		ClusterLanguage reader = StackName.of(lab.read("stack")).map(language.get()::on).orElseGet(language);
		PracticePlan plan = PracticePlan.of(reader.parse(lab.read(DESIGN)));
		plan.applications().restore(lab.read(APPLICATIONS));
		return plan;
	}

	/** The {@link #sshConfig} of the one that runs for a design file. */
	public static Optional<Path> sshConfigOf(Path design) throws IOException {
		return running(design).map(lab -> lab.path().resolve(SSH_CONFIG));
	}

	/** Whether one of a design file exists, even if it is not up yet. */
	public static boolean exists(Path design) throws IOException {
		return !LabDirectory.of(design).isEmpty();
	}

	/** Ends the one of a design file, even if it is still starting or the file is gone. False if there is none. */
	public static boolean down(Path design) throws IOException {
		List<LabDirectory> labs = LabDirectory.of(design);
		for (LabDirectory lab : labs) {
			lab.remove();
		}
		return !labs.isEmpty();
	}

	private static Optional<LabDirectory> running(Path design) throws IOException {
		return LabDirectory.of(design).stream().filter(lab -> Files.exists(lab.path().resolve(TROUBLES))).findFirst();
	}

	private void start(Progress whole) throws IOException {
		List<String> obstacles = PracticeHost.obstacles(lab);
		if (!obstacles.isEmpty()) {
			throw new PracticeHost.Unfit(obstacles);
		}
		NodeImage image = NodeImage.ofUser();
		Progress progress = whole;
		if (!image.exists()) {
			image.build(lab, whole.part(0, 80));
			progress = whole.part(80, 100);
		}
		Optional<Path> servers = ServerArchive.obtain(plan, image, lab, progress);
		progress.report("Setting up the nodes, switches, BMCs and PDUs", 0);
		openRoom(image, servers);
		sshFiles.write(room.access());
		room.wire(plan.faults(Set.of()));
		progress.report("Booting " + String.join(", ", plan.nodes()), 20);
		for (String node : plan.nodes()) {
			room.boot(node, true);
		}
		List<String> troubles = new ClusterStart(this).run(progress.part(30, 100));
		lab.write(APPLICATIONS, plan.applications().save());
		lab.write(TROUBLES, troubles.stream().map(t -> t.replace('\n', ' ')).collect(Collectors.joining("\n")));
	}

	private void openRoom(NodeImage image, Optional<Path> servers) throws IOException {
		lab.write(DESIGN, plan.text());
		lab.write(FIRST_NODES, Integer.toString(plan.nodes().size()));
		lab.write("stack", plan.stack().toString());
		lab.share(Room.JSON.toJson(plan.room()));
		lab.write(SERVERS, String.join("\n", plan.applications().servers().stream().map(Server::unit).toList()));
		Limits limits = ownLimits();
		lifeline = lab.start("up.sh", Stream.of(image.file(), limits.memoryMiB(), limits.tasks(), limits.cpuPercent(),
				servers.map(Path::toString).orElse("")).map(Object::toString).toList());
		lab.belongTo(lifeline.pid());
		for (Optional<String> line = lifeline.nextLine(); !line.equals(Optional.of("ready")); line = lifeline.nextLine()) {
			if (line.isEmpty()) {
				throw new PracticeException("the practice cluster could not be set up from " + image.file() + ":\n" + lifeline.lastLines());
			}
		}
	}

	public PracticePlan plan() {
		return plan;
	}

	/** Whether a design has a node that {@link #change} would have to add. */
	public boolean lacksNodes(PracticePlan next) throws IOException {
		return !sshFiles.nodes().containsAll(next.nodes());
	}

	/**
	 * Makes the hardware fit a changed design as well as the present one, while the cluster runs. A new node is booted
	 * with nothing but SSH, its host name and its addresses. It can be called again.
	 *
	 * @param secrets by name; the fence devices take them as their passwords, and keep those that are not given
	 */
	public synchronized void change(PracticePlan next, Map<String, String> secrets) throws IOException {
		next.check(secrets);
		room.extend(next.roomForChange(), secrets);
		if (lacksNodes(next)) {
			List<String> reachable = sshFiles.nodes();
			for (String node : next.nodes().stream().filter(node -> !reachable.contains(node)).toList()) {
				if (run(node, Duration.ofMinutes(1), "bash", "-c", AWAIT_SSH).exit() != 0) {
					throw new PracticeException("the new node " + node + " did not boot: " + console(node));
				}
			}
			sshFiles.write(room.access());
		}
	}

	/**
	 * Notes that the nodes now have this design, and takes away the addresses, networks and devices that it does not
	 * have. A node that it does not have stays, with its BMC.
	 */
	public synchronized void applied(PracticePlan next) throws IOException {
		change(next, Map.of());
		Parts nextParts = Parts.of(next.cluster());
		Set<Part> broken = state().failed().stream().flatMap(name -> nextParts.named(name).stream())
				.filter(part -> !isNode(part)).collect(Collectors.toCollection(LinkedHashSet::new));
		room.adopt(next.roomForChange(), next.faults(broken));
		next.applications().restore(lab.read(APPLICATIONS));
		lab.write(DESIGN, next.text());
		parts = nextParts;
		plan = next;
	}

	/** For a process that has a language already: making another would register it for the process again. */
	public void readDesignsWith(Supplier<ClusterLanguage> existing) {
		language = existing;
	}

	/** Takes over a design that was applied through another object or process. */
	private void follow() throws PracticeException {
		String text = lab.read(DESIGN);
		if (!text.isEmpty() && !text.equals(plan.text())) {
			PracticePlan current = read(lab, language);
			parts = Parts.of(current.cluster());
			plan = current;
		}
	}

	/** The design's nodes that run. A node that was removed from it may be running too. */
	public List<String> runningMembers() throws IOException {
		return state().nodes(Power.RUNNING).stream().filter(plan.nodes()::contains).toList();
	}

	/** Those of the design as it was booted or last applied. Parts of a later version of it are matched by name. */
	public Parts parts() {
		return parts;
	}

	/** Whether this is the text that it was booted from or that was last applied. */
	public boolean isOf(String design) {
		return plan.text().equals(design);
	}

	/** What went wrong when it started, in sentences that may quote a node. */
	public List<String> troubles() {
		return lab.read(TROUBLES).lines().toList();
	}

	/** What it may take of this machine, and what could not be limited, in sentences. */
	public List<String> limits() {
		return ownLimits().sentences(lab.read("limits").lines().toList());
	}

	private Limits ownLimits() {
		int nodes = lab.read(FIRST_NODES).lines().mapToInt(Integer::parseInt).findFirst().orElse(plan.nodes().size());
		return Limits.of(plan.room(), nodes, (int) lab.read(SERVERS).lines().count());
	}

	/** Reaches each node as root through a port of the loopback address, whatever happens to its networks. */
	public Path sshConfig() {
		return lab.path().resolve(SSH_CONFIG);
	}

	/** False once it has been stopped, by whomever. */
	public boolean isUp() {
		return room.isOpen();
	}

	public PracticeState state() throws IOException {
		follow();
		return room.state();
	}

	/** Oldest first; at most the last 20,000. */
	public List<Event> journal() throws IOException {
		return journal(Integer.MAX_VALUE);
	}

	/** @param last how many, at least 1 */
	public List<Event> journal(int last) throws IOException {
		return room.journal(last);
	}

	public Set<Part> failed() throws IOException {
		return state().failed().stream().flatMap(name -> parts.named(name).stream()).collect(Collectors.toCollection(LinkedHashSet::new));
	}

	/** Breaks parts at the same moment. A node that crashes stays so until it loses its power. */
	public synchronized void fail(Part... broken) throws IOException {
		List<Part> own = own(broken);
		Set<Part> failed = failed();
		failed.addAll(own);
		for (Part node : own.stream().filter(PracticeCluster::isNode).toList()) {
			room.crash(node.name());
		}
		wire(failed);
	}

	/** Repairs parts. A node that has crashed is reset; one that gets its power back returns to the state that it had. */
	public synchronized void heal(Part... repaired) throws IOException {
		List<Part> own = own(repaired);
		Set<Part> failed = failed();
		List<Part> crashed = own.stream().filter(p -> isNode(p) && failed.contains(p)).toList();
		own.forEach(failed::remove);
		wire(failed);
		for (Part node : crashed) {
			room.powerOff(node.name());
			room.boot(node.name(), true);
		}
	}

	/** Repairs everything that is broken. Nodes that were fenced off stay off. */
	public void healAll() throws IOException {
		heal(failed().toArray(Part[]::new));
	}

	/** Repairs everything and boots every node that is not running. */
	public void restore() throws IOException {
		healAll();
		for (String node : state().nodes().keySet()) {
			boot(node);
		}
	}

	/** Repairs all that belongs to a node, and boots it if it is not running. */
	public void restore(String node) throws IOException {
		heal(failed().stream().filter(p -> p.node().filter(n -> n.name().value().equals(node)).isPresent()).toArray(Part[]::new));
		boot(node);
	}

	/** While on, a node that gets power stays in {@link Power#FIRMWARE} until {@link #boot}; otherwise that takes 15 s. */
	public void holdBoot(boolean hold) throws IOException {
		room.holdBoot(hold);
	}

	/** Switches on a node and its outlets and skips the firmware. It does nothing to one that runs or has crashed. */
	public void boot(String node) throws IOException {
		boot(node, true);
	}

	/** @param withCluster whether corosync and Pacemaker start */
	public void boot(String node, boolean withCluster) throws IOException {
		room.boot(known(node), withCluster);
	}

	public void powerOff(String node) throws IOException {
		room.powerOff(known(node));
	}

	/** Runs a program as root, without a shell. */
	public Result run(String node, Duration timeout, String... command) throws IOException {
		return room.run(known(node), Math.max(1, timeout.toMillis()) / 1000.0, List.of(command));
	}

	/** The last 4 MiB of /var/log/messages, also of a node that is off or has crashed. */
	public String log(String node) throws IOException {
		return room.log(known(node)).log();
	}

	String console(String node) throws IOException {
		return room.log(node).console();
	}

	/** Waits until all running nodes are online with quorum, no node is waiting to be fenced, and Pacemaker has nothing left to do. */
	public boolean awaitSettled(Duration patience) throws IOException {
		return new ClusterStart(this).awaitSettled(patience);
	}

	/** As {@link #awaitSettled}, after giving the nodes time to notice the last failure. */
	public boolean awaitRecovery(Duration patience) throws IOException {
		new ClusterStart(this).awaitNotice();
		return awaitSettled(patience);
	}

	/** Lets it run until somebody calls {@link #down}. */
	public synchronized void keep() throws IOException {
		if (lifeline != null) {
			lifeline.tell("keep");
			lifeline = null;
		}
	}

	/** Whether it ends with this process. */
	public synchronized boolean isHeld() {
		return lifeline != null;
	}

	/** Ends it, and leaves nothing but the image. */
	public synchronized void down() throws IOException {
		if (lifeline != null) {
			lifeline.stop();
			lifeline = null;
		}
		lab.remove();
	}

	@Override
	public void close() throws IOException {
		if (isHeld()) {
			down();
		}
	}

	private void wire(Set<Part> failed) throws IOException {
		room.wire(plan.faults(failed.stream().filter(p -> !isNode(p)).collect(Collectors.toCollection(LinkedHashSet::new))));
	}

	private List<Part> own(Part... given) throws PracticeException {
		follow();
		for (Part part : given) {
			if (parts.named(part.name()).isEmpty()) {
				throw new PracticeException("the practice cluster has no " + part.name() + ": the design has changed since it was started");
			}
			if (!PracticePlan.canFail(part)) {
				throw new PracticeException(part.title() + " cannot fail here: storage is not simulated");
			}
		}
		return Stream.of(given).map(part -> parts.named(part.name()).orElseThrow()).toList();
	}

	private String known(String node) throws IOException {
		if (!plan.nodes().contains(node) && !room.state().nodes().containsKey(node)) {
			throw new PracticeException("there is no node " + node + "; the nodes are " + String.join(", ", plan.nodes()));
		}
		return node;
	}

	private static boolean isNode(Part part) {
		return part.kind() == Part.Kind.NODE;
	}
}
