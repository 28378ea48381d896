package org.clusterwright.ui.editor.fixes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.fixes.QuickFix;
import org.clusterwright.dsl.ide.fixes.QuickFixes;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.Icons;
import org.clusterwright.ui.design.EditedDesign;
import org.eclipse.jface.resource.LocalResourceManager;
import org.eclipse.swt.SWT;
import org.eclipse.swt.graphics.Point;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;

/** The source page's quick fixes as a menu, for pages that show no text. Each problem heads its fixes. */
public final class FixMenu {
	private static final int MOST_PROBLEMS = 3;
	private static final int LONGEST_HEADING = 80;

	/** What a form offers for a problem ahead of the quick fixes. */
	public record Offer(String title, Runnable run) {
	}

	private final EditedDesign design;
	private final LocalResourceManager images;
	private final Map<Finding, List<Offer>> offers = new HashMap<>();

	public FixMenu(EditedDesign design, LocalResourceManager images) {
		this.design = design;
		this.images = images;
	}

	/** Call it before {@link #open}. */
	public void offer(Finding problem, Offer offer) {
		offers.computeIfAbsent(problem, _ -> new ArrayList<>()).add(offer);
	}

	/**
	 * Looks for fixes in the background, and then opens the menu.
	 *
	 * @param at on the display
	 * @param problems some of those of {@code checked}
	 * @param none is run instead if they have no fixes
	 */
	public void open(Control owner, Point at, ParsedDesign checked, List<Finding> problems, Runnable none) {
		design.session().ifPresent(session -> session.ask(_ -> find(checked, problems, session), fixes -> {
			if (owner.isDisposed() || !owner.isVisible()) {
				return;
			}
			if (fixes.isEmpty()) {
				none.run();
			} else {
				show(owner, at, fixes);
			}
		}));
	}

	private Map<Finding, List<FixProposal>> find(ParsedDesign checked, List<Finding> problems, ClusterSession session) {
		Map<Finding, List<FixProposal>> found = new LinkedHashMap<>();
		Set<Code> codes = new HashSet<>();
		for (Finding problem : problems) {
			// The first of a kind offers to fix them all.
			if (found.size() < MOST_PROBLEMS && !codes.contains(problem.code())) {
				List<QuickFix> fixes = QuickFixes.at(checked, problem.place().offset()).stream()
						.filter(fix -> fix.finding().equals(problem)).toList();
				if (!fixes.isEmpty() || offers.containsKey(problem)) {
					codes.add(problem.code());
					found.put(problem, FixProposal.of(checked, fixes, session, images, this::showInSource));
				}
			}
		}
		return found;
	}

	/** What a fix leaves blank, such as the reason for silencing, can only be typed in the source. */
	private void showInSource(int offset) {
		design.reveal(Place.in(design.document().get(), offset, 0));
	}

	private void show(Control owner, Point at, Map<Finding, List<FixProposal>> fixes) {
		Menu menu = new Menu(owner);
		fixes.forEach((problem, proposals) -> {
			if (menu.getItemCount() > 0) {
				new MenuItem(menu, SWT.SEPARATOR);
			}
			item(menu, shortened(problem.message())).setEnabled(false);
			for (Offer offer : offers.getOrDefault(problem, List.of())) {
				MenuItem item = item(menu, offer.title());
				item.setImage(images.create(Icons.named("add")));
				item.addListener(SWT.Selection, _ -> offer.run().run());
			}
			for (FixProposal proposal : proposals) {
				MenuItem item = item(menu, proposal.getDisplayString());
				item.setImage(proposal.getImage());
				item.addListener(SWT.Selection, _ -> proposal.apply(design.document()));
			}
		});
		// The chosen item hears of it only after the menu is hidden.
		menu.addListener(SWT.Hide, _ -> menu.getDisplay().asyncExec(menu::dispose));
		menu.setLocation(at);
		menu.setVisible(true);
	}

	private static MenuItem item(Menu menu, String text) {
		MenuItem item = new MenuItem(menu, SWT.PUSH);
		item.setText(text.replace("&", "&&"));
		return item;
	}

	private static String shortened(String message) {
		return message.length() <= LONGEST_HEADING ? message : message.substring(0, LONGEST_HEADING - 1) + "\u2026";
	}
}
