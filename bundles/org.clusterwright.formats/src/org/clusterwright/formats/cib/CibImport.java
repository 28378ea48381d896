package org.clusterwright.formats.cib;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.formats.config.FoundCluster;
import org.clusterwright.formats.config.Lifting;
import org.clusterwright.formats.config.ParsedConfig;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FencingByHardware;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.xml.XmlParser;
import org.clusterwright.model.cibedit.CibRewrite;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.config.Vocabulary;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.pacemaker.CibTree;

/** Takes a CIB into a draft: first its nodes, and the rest once storage and guests are known. */
final class CibImport {
	/** What Pacemaker itself writes into the {@code cib} tag. */
	private static final List<String> BOOKKEEPING = List.of("cib-last-written", "update-origin", "update-client", "update-user", "have-quorum", "dc-uuid",
			"execution-date", "num_updates");
	/** The attributes that can hold a password. */
	private static final List<String> FREE_TEXT = List.of("value", "options", "run-command", "description");
	private static final Pattern CLUSTER_NAME = Pattern.compile("\\sname=\"cluster-name\"\\s++value=\"([^\"]*+)\"");
	static final Comparator<FoundFile> AGE = Comparator.<FoundFile>comparingLong(f -> counter(f, "admin_epoch")).thenComparingLong(f -> counter(f, "epoch"))
			.thenComparingLong(f -> counter(f, "num_updates"));

	private final DesignDraft draft;
	private final List<FoundFile> files;
	private final FoundFile file;
	private final ParsedConfig parsed;
	private final CibView cib;

	CibImport(List<FoundFile> files, DesignDraft draft) {
		this.draft = draft;
		this.files = files;
		file = Collections.max(files, Comparator.comparing(CibImport::isFromPacemaker).thenComparing(AGE));
		parsed = CibParser.parse(file.text());
		cib = new CibView(parsed.root());
	}

	/** As opposed to the file that a design installs, which may never have been loaded. */
	static boolean isFromPacemaker(FoundFile file) {
		return !file.path().equals(Cib.PATH.text());
	}

	private static long counter(FoundFile file, String name) {
		return Pattern.compile("\\s" + name + "=[\"']([0-9]{1,18})").matcher(file.text()).results().mapToLong(m -> Long.parseLong(m.group(1))).findFirst().orElse(0);
	}

	/** Whether a fact describes the running cluster at one moment rather than its configuration. */
	static boolean isState(NativeFact fact) {
		return fact.key().startsWith("status") || fact.key().startsWith("cib > ") && BOOKKEEPING.contains(fact.key().substring("cib > ".length()));
	}

	void nodes() {
		if (file.text().contains("<!ENTITY")) {
			draft.refuse(file.name() + " declares XML entities, which are not expanded; import the output of cibadmin --query instead");
		} else if (cib.root().child("configuration").isEmpty()) {
			draft.refuse(file.name() + " has no <configuration> element");
		}
		FoundCluster found = new FoundCluster(draft);
		found.review(file, parsed);
		found.name(files.stream().flatMap(f -> CLUSTER_NAME.matcher(f.text()).results().limit(1)).map(m -> XmlParser.value(m.group(1))));
		FoundCluster.number(cib.root(), "epoch").filter(epoch -> epoch > 0).ifPresent(draft.design()::setVersion);
		List<ConfigElement> members = cib.section("nodes").stream().filter(n -> !n.value("type").orElse("").matches("remote|ping")).toList();
		List<Node> listed = Statements.all(draft.design(), Node.class);
		if (listed.isEmpty()) {
			found.nodes(members, n -> n.value("uname"), "id");
		}
		new NodePairing(draft, members).pair(file);
	}

	void settings() {
		// A script need not name the nodes. Pacemaker adds each as it joins.
		if (cib.section("nodes").isEmpty()) {
			cib.root().child("configuration").flatMap(all -> all.child("nodes")).ifPresent(nodes -> draft.effective().nodes()
					.forEach(node -> nodes.add("node", nodes.origin()).set("id", node.id().value().toString()).set("uname", node.uname().value())));
		}
		// A CIB that is imported by itself keeps its head.
		if (!file.alone() || cib.root().value("epoch").isEmpty()) {
			dropState();
		}
		// The status has digests of each resource's parameters, against which a password can be guessed.
		cib.root().children("status").forEach(status -> status.children().clear());
		new FoundState(cib).leaveOut(draft, file);
		hidePasswords(cib.root(), "password");
		hideDescribedPasswords();
		Lifting lifting = new Lifting(draft, parsed, CibTree::derived);
		ResourceGraph graph = new ResourceGraph(cib);
		EffectiveCluster cluster = draft.effective();
		graph.resources().stream().filter(r -> r.parameter("fstype").equals(Optional.of("gfs2"))).forEach(r -> mount(lifting, cluster, r));
		GuestImport.declare(draft.effective(), graph);
		CibRewrite.addNothing(draft.design(), cib.root());
		new StonithImport(lifting, cib).read();
		CibRewrite.state(draft.design(), cib.root()).forEach((statement, source) -> lifting.comment(statement, source, ""));
		new FencingByHardware(draft, () -> CibPrinter.print(CibTree.derived(draft.effective())).text()).find();
		new ResourceNotes(draft, file, graph).write();
		lifting.finish();
	}

	private void dropState() {
		ConfigElement root = cib.root();
		root.attributes().keySet().removeAll(BOOKKEEPING);
		CibTree.derived(draft.effective()).attributes().forEach(root.attributes()::putIfAbsent);
		root.children().removeAll(root.children("status"));
		root.add("status", root.origin());
	}

	/** A secret is named after its resource or, since they mostly share one password, after the agent of a fence device. */
	private void hidePasswords(ConfigElement element, String secret) {
		String name = element.tag().equals(Vocabulary.PAIR) ? element.value("name").orElse("") : "";
		FREE_TEXT.forEach(a -> element.attributes().computeIfPresent(a, (key, value) -> value.map(v -> Settings.text(draft.value(name, v, secret)))));
		String own = switch (element.tag()) {
			case "primitive", "template", "alert", "bundle" -> element.value("type").filter(t -> t.startsWith("fence_")).map(t -> t.replace("fence_", "")).orElse(element.id());
			default -> secret;
		};
		element.children().forEach(child -> hidePasswords(child, own));
	}

	/** A description may repeat a password without saying that it is one. A very short one would match by chance. */
	private void hideDescribedPasswords() {
		List<String> passwords = draft.secrets().values().stream().filter(password -> password.length() >= 6).toList();
		cib.root().all().forEach(element -> element.attributes().computeIfPresent("description",
				(key, value) -> value.map(text -> text.startsWith("@SECRET(") || passwords.stream().noneMatch(text::contains)
						? text : Settings.text(draft.value("password", text, "description")))));
	}

	/** Only the CIB says where GFS2 is mounted. */
	private void mount(Lifting lifting, EffectiveCluster cluster, CibResource resource) {
		Optional<LogicalVolume> found = resource.parameter("device").flatMap(cluster.volumes()::at).map(EffectiveVolume::design);
		found.filter(v -> v.getGfs2() != null && v.getMountPoint() == null).ifPresent(volume -> {
			resource.parameter("directory").ifPresent(directory -> lifting.assign(volume, Literals.LOGICAL_VOLUME__MOUNT_POINT, directory));
			resource.parameter("options").filter(options -> !options.equals("noatime")).ifPresent(options -> lifting.set(volume, "mount-options", options));
		});
	}
}
