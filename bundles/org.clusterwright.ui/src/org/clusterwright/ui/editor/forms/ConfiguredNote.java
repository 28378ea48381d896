package org.clusterwright.ui.editor.forms;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.facts.ConfiguredResources;
import org.clusterwright.core.editing.facts.UndescribedGroups;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.ui.Controls;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Link;

/** Says below a table which of its kind the design has in a {@code configure} block instead. */
public final class ConfiguredNote {
	private final ElementTree tree;
	private final ConfiguredResources.Kind kind;
	private final Link link;
	private Optional<ConfiguredResources> shown = Optional.empty();
	private FormState state;

	public ConfiguredNote(ElementTree tree, ConfiguredResources.Kind kind) {
		this.tree = tree;
		this.kind = kind;
		link = new Link(tree.area(), SWT.WRAP);
		tree.page().toolkit().adapt(link, true, true);
		link.setData("org.clusterwright.id", tree.id() + ".configured");
		link.setVisible(false);
		GridDataFactory.fillDefaults().grab(true, false).hint(1, SWT.DEFAULT).exclude(true).applyTo(link);
		link.addListener(SWT.Selection, _ -> shown.map(ConfiguredResources::first)
				.flatMap(first -> ElementsInText.place(first, state.snapshot().design().text()))
				.ifPresent(tree.page()::reveal));
		tree.addRefreshListener(() -> tree.page().state().filter(now -> now != state).ifPresent(this::refresh));
	}

	/** Names from the design must not become links. */
	static String plain(String text) {
		return text.replace("&", "&&").replace('<', '\u2039');
	}

	private void refresh(FormState now) {
		state = now;
		shown = ConfiguredResources.of(now.effective(), kind);
		Optional<String> groups = kind == ConfiguredResources.Kind.VOLUMES ? UndescribedGroups.sentence(now.effective())
				: Optional.empty();
		String text = Stream.concat(groups.map(ConfiguredNote::plain).stream(),
				shown.map(found -> plain(found.sentence()) + " " + FormMessages.forms_showConfigured).stream())
				.collect(Collectors.joining("\n"));
		if (!text.equals(link.getText())) {
			link.setText(text);
			Controls.show(link, !text.isEmpty());
			tree.hideEmptyHint(!text.isEmpty());
			tree.page().rowsChanged();
		}
	}
}
