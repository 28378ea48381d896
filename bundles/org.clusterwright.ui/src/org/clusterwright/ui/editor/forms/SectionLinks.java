package org.clusterwright.ui.editor.forms;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Link;
import org.eclipse.ui.forms.widgets.ScrolledForm;

/** A row of links to the main sections of a page, which can be several screens long. */
final class SectionLinks {
	/** Shorter pages need no links. */
	private static final int LEAST_SECTIONS = 3;

	private final ScrolledForm form;
	private final Link links;
	private final List<FormSection> sections = new ArrayList<>();

	SectionLinks(ScrolledForm form, String pageKey) {
		this.form = form;
		links = new Link(form.getForm().getHead(), SWT.NONE);
		links.setData("org.clusterwright.id", pageKey + ".sections");
		links.addListener(SWT.Selection, e -> sections.get(Integer.parseInt(e.text)).reveal(form));
	}

	void add(FormSection section) {
		sections.add(section);
	}

	Control control() {
		return links;
	}

	/** Lists the sections that are shown now; returns whether there are enough of them. */
	boolean update() {
		List<FormSection> shown = sections.stream().filter(FormSection::isShown).toList();
		String text = shown.stream().map(s -> "<a href=\"" + sections.indexOf(s) + "\">" + s.title().replace(' ', '\u00a0') + "</a>").collect(Collectors.joining("    "));
		if (!text.equals(links.getText())) {
			links.setText(text);
			form.getForm().getHead().requestLayout();
		}
		return shown.size() >= LEAST_SECTIONS;
	}
}
