package org.clusterwright.ui.editor.forms.pages;

import java.util.List;
import org.clusterwright.core.properties.FormArea;
import org.clusterwright.core.session.ClusterSnapshot;
import org.clusterwright.core.session.TypedValues;
import org.clusterwright.core.whatif.FailureSummary.Fix;
import org.clusterwright.core.whatif.FailureSummary.Weakness;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.DesignHistory;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.eclipse.emf.ecore.EClass;
import org.eclipse.emf.ecore.EObject;

/** What the button of a row on the Overview page does: it makes an edit, runs an Add, or leads to a field. */
record ImprovementAction(DesignFormPage page, ClusterSnapshot snapshot, Weakness weakness) {
	/** The last part of the button's ID. */
	String id() {
		if (weakness.fix().isPresent()) {
			return "fix";
		}
		return switch (weakness.step()) {
			case SHOW_FORM, SHOW_SECOND_LINK, SHOW_PING -> "show";
			default -> "add";
		};
	}

	String label() {
		return switch (id()) {
			case "fix" -> OverviewMessages.overview_fix;
			case "show" -> OverviewMessages.overview_show;
			default -> OverviewMessages.overview_add;
		};
	}

	void run() {
		weakness.fix().ifPresentOrElse(this::apply,
				() -> snapshot.root().flatMap(weakness.element()::find).ifPresent(this::follow));
	}

	private void follow(EObject element) {
		switch (weakness.step()) {
			case SHOW_FORM -> select(element);
			case SHOW_SECOND_LINK -> showField(element, "network.ring1");
			case SHOW_PING -> showField(element, element instanceof VmService ? "services.vm-ping"
					: "services.service-ping");
			case ADD_FENCE_DEVICE -> add(FormArea.FENCING, Literals.FENCE_DEVICE);
			case ADD_NETWORK -> add(FormArea.NETWORK, Literals.NETWORK);
			case ADD_NODE -> add(FormArea.NETWORK, Literals.NODE);
			case ADD_BOND -> add(FormArea.NETWORK, Literals.BOND);
			case ADD_SWITCH -> add(FormArea.NETWORK, Literals.SWITCH);
			case ADD_PDU -> add(FormArea.NETWORK, Literals.PDU);
			case ADD_RESOURCE -> add(FormArea.SERVICES, Literals.RESOURCE_STATEMENT);
		}
	}

	private void select(EObject element) {
		page.editor().select(element, ElementsInText.place(element, snapshot.design().text()).orElse(Place.START));
	}

	private void showField(EObject element, String field) {
		select(element);
		// A page that is shown for the first time has no layout yet, so nothing to scroll to.
		page.getPartControl().getDisplay().asyncExec(() -> {
			if (!page.getPartControl().isDisposed()) {
				page.editor().showField(new TypedValues.Spot(field, weakness.element()));
			}
		});
	}

	private void add(FormArea area, EClass kind) {
		page.editor().part().setActivePage(DesignFormPage.id(area));
		page.editor().formPage().ifPresent(form -> {
			form.select(weakness.element());
			form.insert(kind);
		});
	}

	private void apply(Fix fix) {
		String text = snapshot.design().text();
		page.editor().session().ifPresent(session -> session.rewrite(
				now -> now.equals(text) ? fix.edit() : new EditResult.Rejected(List.of(), Messages.fix_stale),
				result -> {
					if (page.told(result)) {
						DesignHistory.name(page.editor().document(), fix.title());
					}
				}));
	}
}
