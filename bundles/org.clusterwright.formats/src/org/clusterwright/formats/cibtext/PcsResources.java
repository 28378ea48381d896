package org.clusterwright.formats.cibtext;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.guesses.ImportGuess;

/** The commands {@code pcs resource} and {@code pcs stonith}. */
final class PcsResources {
	private static final String[] KEYWORDS = { "op", "meta", "clone", "promotable", "master", "bundle", "group" };

	private final TextCib cib;
	private final ResourceEdits edits;
	private final PcsOptions options;
	private final CommandWords words;
	private final int line;

	PcsResources(TextCib cib, PcsOptions options) {
		this.cib = cib;
		this.options = options;
		edits = new ResourceEdits(cib, IdStyle.PCS);
		words = options.words();
		line = words.line();
	}

	void run(boolean stonith) {
		String command = words.id("a command");
		switch (command) {
			case "create" -> create(stonith);
			case "update" -> update(resource());
			case "meta" -> cib.update(resource(), "meta_attributes", words.lastPairs(), IdStyle.PCS);
			case "utilization" -> cib.update(resource(), command, words.lastPairs(), IdStyle.PCS);
			case "delete", "remove" -> resources().stream().filter(cib::contains).forEach(edits::delete);
			case "clone", "promotable" -> cloneExisting(command);
			case "master" -> master();
			case "unclone" -> unclone(resource());
			case "group" -> group();
			case "ungroup" -> leave(cib.get(words.id("a group"), "group"));
			case "op" -> operation();
			case "add_operation" -> PcsOperations.add(cib, resource(), words);
			case "remove_operation" -> PcsOperations.remove(cib, words);
			case "disable" -> resources().forEach(each -> edits.meta(each, "target-role", "Stopped", line));
			case "enable" -> resources().forEach(this::enable);
			case "manage", "unmanage" -> resources().forEach(each -> manage(each, command.equals("manage")));
			case "ban", "move-with-constraint", "move" -> pin(command);
			case "clear" -> edits.unpin(resource().id(), words.peek());
			case "bundle" -> bundle();
			default -> throw new NotUnderstood("\"" + command + "\" is not a pcs command that import reads");
		}
	}

	private Element resource() {
		return cib.resource(words.id("a resource"));
	}

	private List<Element> resources() {
		List<Element> resources = new ArrayList<>();
		do {
			resources.add(resource());
		} while (words.hasMore());
		return resources;
	}

	private void create(boolean stonith) {
		Element resource = new Element("primitive", line).set("id", words.id("the ID of the resource"));
		cib.requireFree(resource.id());
		String agent = words.next("an agent");
		Agents.assign(resource, stonith && !agent.startsWith("stonith:") ? "stonith:" + agent : agent, cib.remarks());
		words.take("params");
		resource.addPairs("instance_attributes", Pair.sorted(words.pairs()));
		List<List<Pair>> operations = new ArrayList<>();
		Placement placement = new Placement();
		List<Pair> meta = new ArrayList<>();
		while (words.hasMore()) {
			if (words.take("op")) {
				operations.addAll(PcsOperations.read(words, KEYWORDS));
			} else if (words.take("meta")) {
				placement.meta(meta);
			} else {
				placement.read();
			}
		}
		// These mean nothing on a primitive, so the text is for a pcs that gave all meta attributes to the master.
		if (placement.cloning.equals("master")
				&& meta.stream().anyMatch(pair -> pair.name().matches("(?:master|clone)-(?:node-)?max"))) {
			cib.remarks().guess(line, ImportGuess.META_ATTRIBUTES,
					"the text does not name its version of pcs: the meta attributes"
					+ " were set on the master, as early versions of pcs 0.9 do");
			placement.cloneMeta.addAll(meta);
			meta.clear();
		}
		if (options.has("--disabled")) {
			(placement.cloning.isEmpty() ? meta : placement.cloneMeta).add(new Pair("target-role", "Stopped", line));
		}
		resource.addPairs("meta_attributes", Pair.sorted(meta));
		PcsOperations.create(resource, operations, options.has("--no-default-ops"), cib.remarks());
		placement.put(resource);
	}

	/** Where a new resource goes: into a group, a clone or a bundle. */
	private final class Placement {
		private String cloning = "";
		private Optional<String> cloneId = Optional.empty();
		private final List<Pair> cloneMeta = new ArrayList<>();
		private Optional<Element> bundle = Optional.empty();
		private Optional<String> group = options.value("--group");
		private Optional<String> before = options.value("--before");
		private Optional<String> after = options.value("--after");

		void read() {
			if (words.take("bundle")) {
				bundle = Optional.of(cib.get(words.id("a bundle"), "bundle"));
			} else if (words.take("group")) {
				group = Optional.of(words.id("a group"));
				before = words.take("before") ? Optional.of(words.id("a member")) : before;
				after = words.take("after") ? Optional.of(words.id("a member")) : after;
			} else if (words.at("clone", "promotable", "master")) {
				cloning = words.next("");
				cloneId = words.hasMore() && !words.atPair() && !words.at(KEYWORDS) ? Optional.of(words.id("an ID"))
						: Optional.empty();
				cloneMeta.addAll(words.pairs());
			} else {
				throw words.expected("NAME=VALUE, op, meta or clone");
			}
		}

		void meta(List<Pair> ofResource) {
			if (cloning.matches("clone|promotable") && !options.has("--future")) {
				cib.remarks().guess(words.line(), ImportGuess.META_ATTRIBUTES,
						"the text does not name its version of pcs: what follows"
						+ " \"meta\" was set on the resource, as pcs 0.11 does; pcs 0.12 sets it on the clone");
			}
			(!cloning.isEmpty() && options.has("--future") ? cloneMeta : ofResource).addAll(words.pairs());
		}

		void put(Element resource) {
			if (group.isPresent() && !cloning.isEmpty()) {
				throw new NotUnderstood("pcs refuses this: a new resource goes into a group or a clone, not both");
			}
			cloneId.ifPresent(cib::requireFree);
			if (group.isPresent()) {
				edits.join(groupCalled(group.get()), resource, before, after);
			} else {
				bundle.orElse(cib.section("resources")).add(resource);
			}
			cib.name(resource, IdStyle.PCS);
			if (!cloning.isEmpty()) {
				wrap(resource, cloning, cloneId, cloneMeta);
			}
		}
	}

	private Element groupCalled(String id) {
		return cib.find(id).isPresent() ? cib.get(id, "group")
				: cib.add("resources", new Element("group", line).set("id", id), IdStyle.PCS);
	}

	private Element wrap(Element resource, String kind, Optional<String> id, List<Pair> meta) {
		String tag = kind.equals("master") ? kind : "clone";
		Element clone = new Element(tag, line).set("id",
				id.orElseGet(() -> cib.free(resource.id() + "-" + tag, IdStyle.PCS)));
		List<Pair> pairs = new ArrayList<>(meta);
		if (kind.equals("promotable")) {
			pairs.add(new Pair("promotable", "true", line));
		}
		clone.add(resource);
		clone.addPairs("meta_attributes", Pair.sorted(pairs));
		return cib.add("resources", clone, IdStyle.PCS);
	}

	private void cloneExisting(String kind) {
		Element resource = cib.get(words.id("a resource"), "primitive", "group");
		cloneExisting(resource, kind,
				words.hasMore() && !words.atPair() && !words.at("meta") ? Optional.of(words.id("an ID"))
				: Optional.empty());
	}

	/** pcs 0.9 has {@code master [ID] RESOURCE}. */
	private void master() {
		boolean named = words.remaining() > 1 && !words.peek(1).contains("=") && !words.peek(1).equals("meta");
		Optional<String> id = named ? Optional.of(words.id("an ID")) : Optional.empty();
		cloneExisting(cib.get(words.id("a resource"), "primitive", "group"), "master", id);
	}

	private void cloneExisting(Element resource, String kind, Optional<String> id) {
		List<Pair> meta = new ArrayList<>(words.pairs());
		words.take("meta");
		meta.addAll(words.lastPairs());
		id.ifPresent(cib::requireFree);
		Element former = resource.parent();
		if (former.isResource() && (!former.is("group") || former.parent().isResource())) {
			throw new NotUnderstood("pcs refuses this: " + resource.id() + " is cloned already");
		}
		edits.redirect(resource.id(), wrap(resource, kind, id, meta).id());
		if (former.is("group") && former.members().isEmpty()) {
			edits.delete(former);
		}
	}

	private void unclone(Element resource) {
		Element clone = resource;
		while (clone.isResource() && !clone.is("clone", "master")) {
			clone = clone.parent();
		}
		if (!clone.isResource()) {
			throw new NotUnderstood(resource.id() + " is not cloned");
		}
		edits.dissolve(clone);
	}

	private void update(Element resource) {
		List<Pair> parameters = words.pairs();
		List<Pair> meta = new ArrayList<>();
		List<List<Pair>> operations = new ArrayList<>();
		while (words.hasMore()) {
			if (words.take("op")) {
				operations.addAll(PcsOperations.read(words, "op", "meta"));
			} else {
				words.expect("meta");
				meta.addAll(words.pairs());
			}
		}
		boolean clone = resource.is("clone", "master");
		if (!resource.is("primitive") && !(clone && operations.isEmpty())) {
			throw new NotUnderstood("pcs refuses this for the " + resource.tag() + " " + resource.id());
		}
		cib.update(resource, clone ? "meta_attributes" : "instance_attributes", parameters, IdStyle.PCS);
		cib.update(resource, "meta_attributes", meta, IdStyle.PCS);
		PcsOperations.update(cib, resource, operations);
	}

	private void group() {
		String command = words.id("add or remove");
		String id = words.id("a group");
		if (!command.equals("add")) {
			leave(cib.get(id, "group"));
			return;
		}
		List<Element> members = resources();
		members.forEach(member -> cib.get(member.id(), "primitive"));
		Optional<String> after = options.value("--after");
		for (Element member : members) {
			edits.join(groupCalled(id), member, options.value("--before"), after);
			after = after.map(_ -> member.id());
		}
	}

	private void leave(Element group) {
		List<Element> members = words.hasMore() ? resources() : group.members();
		if (members.stream().anyMatch(member -> member.parent() != group)) {
			throw new NotUnderstood("not all of these are members of " + group.id());
		}
		if (members.containsAll(group.members())) {
			edits.dissolve(group);
		} else {
			members.forEach(cib.section("resources")::add);
		}
	}

	private void operation() {
		if (words.take("remove", "delete")) {
			PcsOperations.remove(cib, words);
		} else {
			words.expect("add");
			PcsOperations.add(cib, cib.get(words.id("a resource"), "primitive"), words);
		}
	}

	/** A clone and what it holds are enabled together. */
	private void enable(Element resource) {
		Stream<Element> related = resource.is("clone", "master", "bundle") ? resource.members().stream()
				: Stream.of(resource.parent()).filter(parent -> parent.is("clone", "master", "bundle"));
		Stream.concat(Stream.of(resource), related).forEach(each -> edits.meta(each, "target-role", "", line));
	}

	/** pcs marks the primitives, and clears the mark from everything above and below. */
	private void manage(Element resource, boolean managed) {
		List<Element> related = new ArrayList<>(resource.all());
		for (Element above = resource.parent(); managed && above.isResource(); above = above.parent()) {
			related.add(above);
		}
		for (Element each : related) {
			if (managed ? each.isResource() : each.is("primitive", "bundle")) {
				edits.meta(each, "is-managed", managed ? "" : "false", line);
			} else if (options.has("--monitor") && each.is("op") && each.get("name").equals("monitor")) {
				each.attributes().remove("enabled");
				each.set("enabled", managed ? null : "false");
			}
		}
	}

	private void pin(String command) {
		if (command.equals("move")) {
			throw new NotUnderstood("pcs 0.11 leaves no constraint behind, but earlier versions do; pcs constraint"
					+ " shows whether there is one");
		}
		String resource = resource().id();
		String node = words.next("a node, because the text does not say where the resource runs,");
		words.end();
		edits.pin(resource, node, command.equals("ban"),
				options.has("--master") || options.has("--promoted") ? "Promoted" : "Started", line);
	}

	private void bundle() {
		words.expect("create");
		Element bundle = new Element("bundle", line).set("id", words.id("the ID of the bundle"));
		cib.requireFree(bundle.id());
		while (words.hasMore()) {
			switch (words.id("container, network, port-map, storage-map or meta")) {
				case "container" -> bundle.add(words.at("docker", "podman", "rkt") ? words.next("") : "docker", line)
						.setAll(words.pairs());
				case "network" -> bundle.part("network", line).setAll(words.pairs());
				case "port-map" -> bundle.part("network", line).add("port-mapping", line).setAll(words.pairs());
				case "storage-map" -> bundle.part("storage", line).add("storage-mapping", line).setAll(words.pairs());
				case "meta" -> bundle.addPairs("meta_attributes", Pair.sorted(words.pairs()));
				default -> throw new NotUnderstood("expected container, network, port-map, storage-map or meta");
			}
		}
		cib.add("resources", bundle, IdStyle.PCS);
		edits.meta(bundle, "target-role", options.has("--disabled") ? "Stopped" : "", line);
	}
}
