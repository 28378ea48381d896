package org.clusterwright.remote.ui.practice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

import org.clusterwright.model.failure.Part;
import org.clusterwright.model.failure.Part.Kind;
import org.clusterwright.model.failure.Parts;
import org.clusterwright.practice.PracticePlan;
import org.clusterwright.practice.PracticeState;
import org.clusterwright.practice.PracticeState.Power;
import org.eclipse.jface.action.Action;
import org.eclipse.jface.action.ActionContributionItem;
import org.eclipse.jface.action.IAction;
import org.eclipse.jface.action.IContributionItem;
import org.eclipse.jface.action.MenuManager;
import org.eclipse.jface.action.Separator;
import org.eclipse.osgi.util.NLS;

/** The menu entries that break and heal a running practice cluster. A checked part is broken; choosing it again repairs it. */
public final class FaultMenu {
	/** They have entries of their own. */
	private static final Set<Kind> OF_WHOLE_NODE = Set.of(Kind.NODE, Kind.POWER, Kind.NODE_NETWORK);

	private final Practice practice;
	private final PracticeState state;
	private final List<Part> parts;

	private FaultMenu(Practice practice, Parts designed, PracticeState state) {
		this.practice = practice;
		this.state = state;
		parts = designed.all().stream().filter(PracticePlan::canFail).toList();
	}

	/**
	 * Empty unless the cluster is running.
	 *
	 * @param node     the node that the user is at; without one, each node gets a submenu
	 * @param selected the names of the parts that the user is at
	 */
	public static List<IContributionItem> items(Practice practice, Optional<String> node, List<String> selected) {
		return practice.running()
				.map(running -> items(practice, running.cluster().parts(), running.state(), node, selected))
				.orElse(List.of());
	}

	/** The same for a cluster in this state, whose design has these parts. */
	public static List<IContributionItem> items(Practice practice, Parts parts, PracticeState state,
			Optional<String> node, List<String> selected) {
		return new FaultMenu(practice, parts, state).items(node, selected);
	}

	private List<IContributionItem> items(Optional<String> node, List<String> selected) {
		List<IContributionItem> items = new ArrayList<>();
		parts.stream().filter(p -> selected.contains(p.name()) && p.kind() != Kind.NODE && p.kind() != Kind.POWER).forEach(
				p -> items.add(item(NLS.bind(isBroken(p) ? Messages.menu_heal : Messages.menu_fail, label(p.name())), true, () -> toggle(p))));
		items.add(new Separator());
		// A node that an apply has removed still runs, but has no parts.
		List<String> nodes = state.nodes().keySet().stream()
				.filter(n -> parts.stream().flatMap(p -> p.node().stream()).anyMatch(owner -> owner.name().value().equals(n))).toList();
		node.filter(nodes::contains).ifPresentOrElse(n -> items.addAll(ofNode(n)), () -> nodes.forEach(n -> items.add(menu(label(n), ofNode(n)))));
		items.add(new Separator());
		items.add(toggles(Messages.menu_shared, p -> p.node().isEmpty(), Part::name));
		items.add(item(Messages.menu_healAll, !state.isWhole(), practice::healAll));
		items.add(new Separator());
		items.add(item(Messages.menu_journal, true, () -> practice.change(PracticeDialogs::journal)));
		items.add(item(Messages.menu_simulated, true,
				() -> practice.running().ifPresent(running -> PracticeDialogs.simulated(running.cluster()))));
		items.add(item(Messages.menu_stop, true, practice::stop));
		return items;
	}

	private List<IContributionItem> ofNode(String node) {
		Predicate<Part> own = p -> p.node().filter(n -> n.name().value().equals(node)).isPresent();
		Function<Kind, Part> whole = kind -> parts.stream().filter(own.and(p -> p.kind() == kind)).findFirst().orElseThrow();
		Function<Part, String> shortName = p -> p.name().substring(node.length() + 1);
		boolean runs = state.nodes().get(node) == Power.RUNNING;
		return List.of(item(NLS.bind(Messages.menu_crash, label(node)), runs, () -> toggle(whole.apply(Kind.NODE))),
				item(NLS.bind(Messages.menu_unplug, label(node)), !isBroken(whole.apply(Kind.POWER)), () -> toggle(whole.apply(Kind.POWER))),
				toggles(Messages.menu_cut, own.and(p -> p.kind() == Kind.NODE_NETWORK), shortName),
				toggles(Messages.menu_part, own.and(p -> !OF_WHOLE_NODE.contains(p.kind())), shortName),
				item(NLS.bind(Messages.menu_healNode, label(node)), !runs || parts.stream().anyMatch(own.and(this::isBroken)), () -> practice.change(c -> c.restore(node))));
	}

	private IContributionItem toggles(String title, Predicate<Part> which, Function<Part, String> name) {
		return menu(title, parts.stream().filter(which).map(part -> {
			Action action = action(label(name.apply(part)), IAction.AS_CHECK_BOX, () -> toggle(part));
			action.setChecked(isBroken(part));
			return (IContributionItem) new ActionContributionItem(action);
		}).toList());
	}

	private void toggle(Part part) {
		practice.change(isBroken(part) ? cluster -> cluster.heal(part) : cluster -> cluster.fail(part));
	}

	private boolean isBroken(Part part) {
		return state.failed().contains(part.name());
	}

	private static IContributionItem menu(String title, List<IContributionItem> items) {
		MenuManager menu = new MenuManager(title);
		items.forEach(menu::add);
		return menu;
	}

	private static IContributionItem item(String text, boolean enabled, Runnable work) {
		Action action = action(text, IAction.AS_PUSH_BUTTON, work);
		action.setEnabled(enabled);
		return new ActionContributionItem(action);
	}

	private static Action action(String text, int style, Runnable work) {
		return new Action(text, style) {
			@Override
			public void run() {
				work.run();
			}
		};
	}

	private static String label(String name) {
		return name.replace("&", "&&");
	}
}
