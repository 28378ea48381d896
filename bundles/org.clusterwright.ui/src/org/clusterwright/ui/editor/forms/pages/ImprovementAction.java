package org.clusterwright.ui.editor.forms.pages;

import java.util.List;

import org.clusterwright.core.diagram.whatif.FailureSummary.Fix;
import org.clusterwright.core.diagram.whatif.FailureSummary.Weakness;
import org.clusterwright.core.diagram.whatif.Improvement;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.core.editing.session.TypedValues;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Place;
import org.clusterwright.ui.Messages;
import org.clusterwright.ui.design.DesignHistory;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.ElementTree;
import org.eclipse.emf.ecore.EClass;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.jface.window.Window;
import org.eclipse.osgi.util.NLS;

/** What the button of a row on the Overview page does: it offers an edit, runs an Add, or leads to a field. */
record ImprovementAction(DesignFormPage page, ClusterSnapshot snapshot, Improvement improvement) {
	/** The last part of the button's ID. */
	String id() {
		if (weakness().fix().isPresent()) {
			return "fix";
		}
		return switch (weakness().step()) {
			case SHOW_FORM, SHOW_SECOND_LINK, SHOW_PING, SHOW_SWITCH, SHOW_CABLES, SHOW_POWER_CORD -> "show";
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
		weakness().fix().ifPresentOrElse(this::apply,
				() -> snapshot.root().flatMap(weakness().element()::find).ifPresent(this::follow));
	}

	private Weakness weakness() {
		return improvement.worst();
	}

	private void follow(EObject element) {
		switch (weakness().step()) {
			case SHOW_FORM -> select(element);
			case SHOW_SECOND_LINK -> showField(element, "network.ring1");
			case SHOW_PING -> showField(element, element instanceof VmService ? "services.vm-ping"
					: "services.service-ping");
			case SHOW_SWITCH -> showSwitch(element);
			case SHOW_CABLES -> showCable();
			case SHOW_POWER_CORD -> showField(element, "network.psu-pdu");
			case ADD_POWER_SUPPLY -> add(FormArea.NETWORK, Literals.PSU);
			case ADD_FENCE_DEVICE -> add(FormArea.FENCING, Literals.FENCE_DEVICE);
			case ADD_NETWORK -> add(FormArea.NETWORK, Literals.NETWORK);
			case ADD_NODE -> add(FormArea.NETWORK, Literals.NODE);
			case ADD_BOND -> add(FormArea.NETWORK, Literals.BOND);
			case ADD_SWITCH -> add(FormArea.NETWORK, Literals.SWITCH);
			case ADD_PDU -> add(FormArea.NETWORK, Literals.PDU);
			case ADD_RESOURCE -> add(FormArea.SERVICES, Literals.RESOURCE_STATEMENT);
		}
		if (id().equals("show")) {
			// The row with the advice is out of sight now.
			later(() -> page.editor().formPage().ifPresent(form -> form.edits().notice(improvement.title())));
		}
	}

	private void select(EObject element) {
		page.editor().select(element, ElementsInText.place(element, snapshot.design().text()).orElse(Place.START));
	}

	private void showSwitch(EObject end) {
		if (end instanceof Bmc) {
			showField(end.eContainer(), "network.bmc-switch");
		} else {
			showField(end, end instanceof Pdu ? "network.pdu-switch" : "network.nic-switch");
		}
	}

	/** Each switch's form has the table of all cables. */
	private void showCable() {
		showField(Statements.all(snapshot.root().orElseThrow(), Switch.class).getLast(), "network.cables");
		later(() -> page.editor().formPage().flatMap(DesignFormPage::focusedField).ifPresent(field -> {
			if (field instanceof ElementTree cables) {
				cables.select(weakness().element());
			}
		}));
	}

	private void showField(EObject element, String field) {
		select(element);
		later(() -> page.editor().showField(new TypedValues.Spot(field, ElementPath.of(element))));
	}

	/** A page that is shown for the first time has no layout yet, so nothing to scroll to. */
	private void later(Runnable work) {
		page.getPartControl().getDisplay().asyncExec(() -> {
			if (!page.getPartControl().isDisposed()) {
				work.run();
			}
		});
	}

	private void add(FormArea area, EClass kind) {
		page.editor().part().setActivePage(DesignFormPage.id(area));
		page.editor().formPage().ifPresent(form -> {
			form.select(weakness().element());
			form.insert(kind);
		});
	}

	private void apply(Fix fix) {
		String text = snapshot.design().text();
		if (new FixDialog(page.getSite().getShell(), improvement, fix, text).open() != Window.OK) {
			return;
		}
		page.editor().session().ifPresent(session -> session.rewrite(
				now -> now.equals(text) ? fix.edit() : new EditResult.Rejected(List.of(), Messages.fix_stale),
				result -> {
					if (page.told(result)) {
						DesignHistory.name(page.editor().document(), fix.title());
						page.edits().notice(NLS.bind(OverviewMessages.overview_fixed, fix.title()));
					}
				}));
	}
}
