package org.clusterwright.core.editing.edits;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.cib.KnownAgents;
import org.clusterwright.model.cib.StatedCib;
import org.clusterwright.model.cib.SuggestedOperations;
import org.clusterwright.model.cibedit.CibRewrite;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.SecretValue;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.TypedText;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Adds, nests and changes the resources that a design states in Pacemaker's words. */
public final class CibResourceEdits {
	/** Stands in the list of agents for a bundle, whose one parameter is {@code image}. */
	public static final String BUNDLE = "bundle";
	private static final Pattern ID = Pattern.compile("[\\p{L}_][\\p{L}\\w.-]*");

	private CibResourceEdits() {
	}

	/**
	 * Adds a primitive with the operations that pcs would give it, but without the deeper monitors: those fail unless
	 * they are set up.
	 *
	 * @param parent the name of a group or bundle, or empty
	 * @param parameters as they are typed
	 */
	public static ResourceStatement add(Cluster design, String parent, String name, String agent,
			Map<String, String> parameters) {
		requireFree(design, name);
		CibRewrite.edit(design, cib -> {
			ConfigElement outer = parent.isEmpty() ? section(cib, "resources") : require(cib, parent);
			if (agent.equals(BUNDLE)) {
				ConfigElement bundle = outer.add(BUNDLE, outer.origin()).set("id", name);
				parameters.forEach(bundle.add("podman", outer.origin())::set);
				return;
			}
			ResourceGraph graph = new ResourceGraph(cib);
			graph.resources().stream().filter(one -> one.isPrimitive() && one.agent().equals(agent)
					&& agent.matches(".*:(controld|lvmlockd)")).findFirst().ifPresent(one -> {
						throw new RefusedEdit("A node can run this only once, and " + one.id() + " already does.");
					});
			ConfigElement made = outer.add("primitive", outer.origin()).set("id", name);
			new CibSlot.Agent().set(graph, made, agent);
			parameters.forEach((key, text) -> new CibSlot.Pair("instance_attributes", key).set(graph, made,
					value(key, text)));
			SuggestedOperations.of(CibView.agent(made), KnownAgents.of(design)).filter(found -> !found.isEmpty())
					.orElse(agent.startsWith("@") ? List.of() : List.of(Map.of("name", "monitor")))
					.stream().filter(SuggestedOperations::isPlain)
					.forEach(op -> new OperationSlot(op.get("name"), 0, "").add(graph, made, op));
		});
		return find(design, name).orElseThrow();
	}

	/** Puts a resource into a new {@code group}, {@code clone} or {@code promotable}, which takes its place. */
	public static ResourceStatement wrap(ResourceStatement resource, String kind, String name) {
		requireFree(design(resource), name);
		ResourceStatement wrapper = DesignFactory.eINSTANCE.createResourceStatement();
		wrapper.setKind(kind);
		wrapper.setName(name);
		EcoreUtil.replace(resource, wrapper);
		wrapper.getStatements().add(resource);
		return wrapper;
	}

	public static boolean canGroup(ResourceStatement resource) {
		String outer = resource.eContainer() instanceof ResourceStatement parent ? parent.getKind() : "";
		return resource.getKind().matches("primitive|remote") && !outer.equals(BUNDLE)
				&& !(outer.equals("group") && isLast(resource));
	}

	public static boolean canClone(ResourceStatement resource) {
		return resource.getKind().matches("primitive|group") && resource.eContainer() instanceof Cluster;
	}

	/** Moves a primitive to the end of the group of this name, which is added if there is none. */
	public static void group(ResourceStatement resource, String name) {
		find(design(resource), name).ifPresentOrElse(group -> moveInto(resource, group), () -> {
			if (resource.eContainer() instanceof ResourceStatement old && old.getKind().equals("group")) {
				putBehindOutermost(resource);
			}
			wrap(resource, "group", name);
		});
	}

	static void moveInto(ResourceStatement resource, Block parent) {
		if (parent instanceof ResourceStatement outer
				&& !(hasRoom(outer) && resource.getKind().matches("primitive|remote"))) {
			throw new RefusedEdit(CibStatements.title(outer) + " cannot take " + resource.getName() + ".");
		}
		if (isLast(resource)) {
			throw new RefusedEdit("This would leave " + ((Named) resource.eContainer()).getName()
					+ " empty. Use Take Out first.");
		}
		EcoreUtil.remove(resource);
		parent.getStatements().add(resource);
	}

	/** Makes a member a resource of its own. A group or clone that this leaves empty is removed. */
	public static void takeOut(ResourceStatement resource, Decisions decisions) {
		EObject emptied = resource;
		while (isLast(emptied)) {
			emptied = emptied.eContainer();
		}
		putBehindOutermost(resource);
		if (emptied != resource) {
			Removal.remove(emptied, decisions);
		}
	}

	private static void putBehindOutermost(ResourceStatement resource) {
		List<Statement> all = design(resource).getStatements();
		Statement top = all.stream().filter(one -> EcoreUtil.isAncestor(one, resource)).findFirst().orElseThrow();
		all.add(all.indexOf(top) + 1, resource);
	}

	private static boolean isLast(EObject member) {
		return member.eContainer() instanceof ResourceStatement outer && !outer.getKind().equals(BUNDLE)
				&& Statements.all(outer, ResourceStatement.class).size() == 1;
	}

	/** The names of the groups and empty bundles. */
	public static List<String> parents(Cluster design) {
		return all(design).filter(CibResourceEdits::hasRoom).map(Named::getName).toList();
	}

	private static boolean hasRoom(ResourceStatement outer) {
		return outer.getKind().equals("group")
				|| outer.getKind().equals(BUNDLE) && Statements.all(outer, ResourceStatement.class).isEmpty();
	}

	public static void addOperation(ResourceStatement resource, String action, Map<String, String> attributes) {
		change(resource, (graph, element) -> new OperationSlot(action, 0, "").add(graph, element, attributes));
	}

	public static void removeOperation(ResourceStatement resource, OperationSlot operation) {
		change(resource, operation::remove);
	}

	/** Changes a resource's element in the CIB; its statement follows. */
	public static void change(ResourceStatement resource, BiConsumer<ResourceGraph, ConfigElement> change) {
		CibRewrite.edit(design(resource),
				cib -> change.accept(new ResourceGraph(cib), require(cib, resource.getName())));
	}

	/** The same for all resources that a fence device generates. */
	public static void change(FenceDevice device, BiConsumer<ResourceGraph, ConfigElement> change) {
		CibRewrite.edit(design(device),
				cib -> generated(device, cib).forEach(element -> change.accept(new ResourceGraph(cib), element)));
	}

	public static List<ConfigElement> generated(FenceDevice device, CibView cib) {
		return cib.section("resources").stream()
				.filter(element -> StatedCib.owner(element).filter(owner -> owner == device).isPresent()).toList();
	}

	/** What the CIB gets for a typed text. */
	public static String value(String key, String text) {
		passwordComplaint(key, text).ifPresent(reason -> {
			throw new RefusedEdit(reason);
		});
		return Settings.text(TypedText.value(text));
	}

	public static Optional<String> passwordComplaint(String key, String text) {
		if (TypedText.value(text) instanceof SecretValue secret) {
			return Optional.of("A secret's name has only letters, digits and _ . -")
					.filter(_ -> !Secrets.NAME.matcher(secret.getSecret()).matches());
		}
		return Optional.of("A password does not belong in the design. Type 'secret NAME' instead.")
				.filter(_ -> !text.isEmpty() && Secrets.isPassword(key, text));
	}

	/** A section of the configuration, which is added if it is missing. */
	public static ConfigElement section(CibView cib, String tag) {
		ConfigElement all = cib.root().child("configuration").orElseThrow();
		return all.child(tag).orElseGet(() -> all.add(tag, all.origin()));
	}

	private static ConfigElement require(CibView cib, String id) {
		return cib.resources().stream().filter(resource -> resource.id().equals(id)).findFirst()
				.orElseThrow(() -> new RefusedEdit("The CIB has no resource " + id + ". Check the configure block."));
	}

	static void requireFree(Cluster design, String name) {
		if (!ID.matcher(name).matches()) {
			throw new RefusedEdit("A name starts with a letter, and has only letters, digits and _ . -");
		}
		if (Stacks.resources(Stacks.effective(design)).flatMap(graph -> graph.cib().root().child("configuration"))
				.stream().flatMap(ConfigElement::all)
				.anyMatch(element -> element.id().equals(name) && !element.tag().matches("node|.*_ref"))) {
			throw new RefusedEdit(name + " already exists. Choose another name.");
		}
	}

	public static Optional<ResourceStatement> find(Cluster design, String name) {
		return all(design).filter(resource -> name.equals(resource.getName())).findFirst();
	}

	/** Those of a block, at any depth. */
	public static Stream<ResourceStatement> all(Block block) {
		return Statements.all(block, ResourceStatement.class).stream()
				.flatMap(resource -> Stream.concat(Stream.of(resource), all(resource)));
	}

	private static Cluster design(EObject element) {
		return (Cluster) EcoreUtil.getRootContainer(element);
	}
}
