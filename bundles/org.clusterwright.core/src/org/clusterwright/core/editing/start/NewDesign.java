package org.clusterwright.core.editing.start;

import static org.clusterwright.core.editing.start.Elements.MAKE;
import static org.clusterwright.core.editing.start.Elements.named;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.Protection;
import org.clusterwright.model.catalog.Silences;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.IscsiTarget;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.edit.StateDisks;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.effective.IscsiTargets;
import org.clusterwright.model.effective.NetworkOwner;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;

/**
 * The design that a set of answers makes, and the questions that it took. Answers are texts by question id; what is not answered takes its proposal. Quick enough
 * to build on every keystroke. No answer is secret: a design only names its passwords.
 */
public final class NewDesign {
	static final int MOST_NODES = 16;
	private static final int QNETD_DISTANCE = 29;

	private final Map<String, String> answers;
	private final Interview ask;
	private final Cluster cluster = MAKE.createCluster();
	private final List<Template> templates;

	public NewDesign(Map<String, String> answers) {
		this.answers = Map.copyOf(answers);
		ask = new Interview(this.answers);
		cluster.setName(ask.required("name", "cluster1"));
		cluster.setVersion(1L);
		if (StackName.of(answers.getOrDefault("stack", "")).filter(stack -> !stack.hasSystem()).isPresent()) {
			ask.reject("stack", "no cluster can be built, because " + ClusterVersions.NO_SYSTEM + ". Build it with the distribution's tools, and import it");
		}
		Parameters.set(cluster, "stack", ask.pick("stack", StackName.EL9.toString(), stacks()));
		Parameters.set(cluster, Protection.KEY, "yes");
		Template template = template("template", t -> true);
		Template workload = template.isWorkload() ? template : template("workload", t -> t.isWorkload()
				&& (t != Template.GFS2 && t.hasStorage() || template == Template.QNETD));
		templates = List.of(template, workload);
		ask.set(cluster, "domain", ask.text("domain", "example.com"), "domain");
		ask.set(cluster, "timezone", ask.text("timezone", ""), "timezone");
		if (Stacks.catalog(cluster).spec("network", NetworkOwner.KEY).isPresent()) {
			ask.choice("machines", "physical", List.of("physical", "virtual"));
		}
		int nodes = nodeCount(template);
		StorageQuestions.Kind kind = storageKind(template, workload, nodes);
		if (workload == Template.GFS2 && kind != StorageQuestions.Kind.NFS && !Stacks.of(cluster).hasLockManager()) {
			ask.reject("storage", Stacks.of(cluster).programs().system() + " has no GFS2 or shared LVM. Keep the guests on NFS, "
					+ "or start from the template '" + Template.GUESTS.id() + "', which gives each a DRBD resource");
		}
		nodes(nodes);
		if (Stacks.catalog(cluster).spec("fencing", "post-join-delay").isPresent()) {
			Parameters.set(Parameters.section(cluster, "fencing"), "post-join-delay", "60s");
		}
		NetworkQuestions networks = new NetworkQuestions(ask, cluster);
		networks.build(kind);
		boolean arbitrated = nodes == 2 && Template.QNETD.isAvailable(Stacks.catalog(cluster)) && arbiter(networks, template == Template.QNETD);
		new FenceQuestions(ask, cluster, networks).build(nodes == 2 && !arbitrated, kind);
		Optional<IscsiTarget> target = Optional.of(kind).filter(StorageQuestions.Kind.ISCSI::equals).map(_ -> TargetQuestions.build(ask, cluster, networks));
		StorageQuestions storage = new StorageQuestions(ask, cluster, kind, template == Template.DRBD_QUORUM, !workload.hasGuests());
		switch (workload) {
			case GUESTS -> new GuestQuestions(ask, cluster, networks, storage).onLocalDisks();
			case GFS2 -> new GuestQuestions(ask, cluster, networks, storage).onSharedStorage();
			default -> new ServiceQuestions(ask, cluster, networks, storage).build(workload);
		}
		target.ifPresent(own -> Statements.all(cluster, Disk.class).stream().filter(disk -> disk.getName().startsWith("mapper/")).forEach(disk -> disk.setTarget(own)));
		Statements.all(cluster, Guest.class).stream().filter(StateDisks::lacks).forEach(StateDisks::add);
		ping(networks, nodes);
		alerts();
		networks.proposeSecondLink();
		Statements.section(cluster, Silences.SECTION).ifPresent(s -> cluster.getStatements().move(cluster.getStatements().size() - 1, s));
		ask.comments.put(cluster, template.label() + ".\nAnything not set here is derived; hover over a word to see its value.");
	}

	/** Creates a design's file and its folders. Never replaces a file, and leaves no partial one. */
	public static void save(String text, Path file) throws IOException {
		if (Files.exists(file)) {
			throw new IOException(file + " already exists");
		}
		Files.createDirectories(file.toAbsolutePath().getParent());
		Files.createFile(file);
		try {
			Files.writeString(file, text);
		} catch (IOException e) {
			Files.delete(file);
			throw e;
		}
	}

	/** One line, if the template or its workload has not been tested on virtual machines with the chosen stack and storage. */
	public Optional<String> untested() {
		boolean hasImages = question(GuestQuestions.STORAGE).filter(q -> q.value().equals(GuestQuestions.IMAGES)).isPresent();
		return MachineRun.warning(templates, Stacks.of(cluster).name(),
				question("drbd-version").map(version -> (hasImages ? "image files on DRBD " : "DRBD ") + version.value())
						.or(() -> question("storage").map(storage -> "the storage " + storage.value())));
	}

	/** @param value that of {@code protect}; empty leaves the line out, and the design protected */
	public void stateProtection(Optional<String> value) {
		value.ifPresentOrElse(word -> Parameters.set(cluster, Protection.KEY, word),
				() -> Parameters.unset(cluster, Protection.KEY));
	}

	public List<Question> questions() {
		return List.copyOf(ask.questions.values());
	}

	public Optional<Question> question(String id) {
		return Optional.ofNullable(ask.questions.get(id));
	}

	Map<String, String> answers() {
		return answers;
	}

	Interview interview() {
		return ask;
	}

	Cluster cluster() {
		return cluster;
	}

	/** The releases of a distribution stand together. The oldest stack is the least likely choice, and comes last. */
	private static List<Question.Choice> stacks() {
		List<StackName> all = StackName.withSystem();
		Stream<StackName> newer = all.stream().skip(1)
				.sorted(Comparator.comparing(stack -> stack.toString().replaceAll("[0-9]", "")));
		return Stream.concat(newer, Stream.of(all.getFirst())).map(NewDesign::choice).toList();
	}

	private static Question.Choice choice(StackName stack) {
		return new Question.Choice(stack.toString(), QuestionTexts.find("stack." + stack).orElse(stack.toString()));
	}

	private Template template(String id, Predicate<Template> fits) {
		List<Template> offered = Stream.of(Template.values()).filter(fits).filter(t -> t.isAvailable(Stacks.catalog(cluster))).toList();
		List<String> ids = offered.stream().map(Template::id).toList();
		// The simplest leads the list, but scripts rely on the proposal.
		List<String> listed = offered.stream().sorted(Comparator.comparing(t -> t != Template.SERVICE))
				.map(Template::id).toList();
		return offered.get(ids.indexOf(ask.choice(id, ids.getFirst(), listed)));
	}

	private int nodeCount(Template template) {
		int least = template == Template.DRBD_QUORUM ? 3 : template == Template.GFS2 ? 2 : 1;
		return template == Template.QNETD ? 2 : ask.count("nodes", Math.max(2, least), least, MOST_NODES);
	}

	private void nodes(int count) {
		String name = "node0";
		String hypervisor = "hv0";
		for (long number = 1; number <= count; number++) {
			String id = "node." + number + ".name";
			ask.row("Node " + number);
			name = ask.required(id, NextFree.hostName(name, NextFree.names(cluster, Literals.NODE)));
			// An id by order would change when somebody moves the node.
			Node node = ask.put(cluster, named(MAKE.createNode(), name), id);
			node.setNodeId(number);
			if (ask.isVirtual()) {
				hypervisor = VirtualFenceQuestions.place(ask, node, hypervisor);
			}
			if (name.contains(".") && Settings.find(cluster, "domain").isPresent()) {
				ask.reject(id, "Enter the host name without the domain");
			}
		}
	}

	private StorageQuestions.Kind storageKind(Template template, Template workload, int nodes) {
		if (!workload.hasStorage()) {
			return StorageQuestions.Kind.NONE;
		}
		if (nodes == 1) {
			return StorageQuestions.Kind.LOCAL;
		}
		if (workload == Template.GUESTS || workload == Template.ISCSI || template == Template.DRBD_QUORUM) {
			return StorageQuestions.Kind.DRBD;
		}
		boolean nfs = workload == Template.GFS2 && Stacks.of(cluster).conventions().storageScripts().isEmpty();
		List<String> kinds = new ArrayList<>(List.of("drbd", "san"));
		if (IscsiTargets.isSupported(Stacks.catalog(cluster))) {
			kinds.add("iscsi");
		}
		if (nfs) {
			kinds.add("nfs");
		} else if (workload == Template.CUSTOM) {
			kinds.add("none");
		}
		return StorageQuestions.Kind.valueOf(ask.choice("storage", "drbd", kinds).toUpperCase(Locale.ROOT));
	}

	private void ping(NetworkQuestions networks, int nodes) {
		List<Block> movable = cluster.getStatements().stream().filter(s -> s instanceof VmService || s instanceof Service service && !service.isPerNode()).map(Block.class::cast).toList();
		Settings.text(networks.lan(), "gateway").filter(g -> nodes > 1 && !movable.isEmpty() && Stacks.catalog(cluster).spec("service", "ping").isPresent())
				.filter(g -> ask.flag("ping", false)).ifPresent(gateway -> movable.forEach(block -> ask.set(block, "ping", gateway.value(), "gateway")));
	}

	private void alerts() {
		List<String> recipients = Stacks.catalog(cluster).sections("").contains("alerts") ? Interview.words(ask.text("mail", "")) : List.of();
		if (!recipients.isEmpty()) {
			Section alerts = ask.put(cluster, named(MAKE.createSection(), "alerts"), "mail");
			ask.setAll(alerts, "mail", recipients, "mail");
			ask.set(alerts, "relay", ask.text("relay", ""), "relay");
		}
	}

	/** Returns whether the cluster has a qnetd host. */
	private boolean arbiter(NetworkQuestions networks, boolean required) {
		ask.topic(Question.Topic.FENCING);
		Optional<Address> address = required ? Optional.of(networks.address("qnetd", networks.lan(), QNETD_DISTANCE)) : ask.optional("qnetd", "", Address::parse);
		if (!required) {
			ask.relabel("qnetd", QuestionTexts.text("qnetd.optional"));
		}
		address.ifPresent(at -> {
			String name = ask.required("qnetd-name", "qnetd");
			ask.put(cluster, named(MAKE.createHost(), name), "qnetd", "qnetd-name").setAddress(at);
			Parameters.set(ask.put(cluster, named(MAKE.createSection(), "qdevice"), "qnetd", "qnetd-name"), "host", name);
		});
		return address.isPresent();
	}
}
