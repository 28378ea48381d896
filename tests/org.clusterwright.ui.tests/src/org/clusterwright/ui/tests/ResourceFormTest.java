package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.model.findings.Code;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Display;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.Text;
import org.eclipse.swt.widgets.TreeItem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The Resources form in the running workbench. */
class ResourceFormTest {
	private static final String TEXT = """
			cluster c {
			    stack debian12
			    cib-defaults no
			    node a id 1
			    node b id 2
			    primitive current symlink {
			        params link=/srv/current // kept
			        op stop timeout=30s
			    }
			    location current prefers a
			    service s { local-path /var/spool/postfix  start systemd postfix }
			}
			""";

	private DesignEditor editor;

	@BeforeEach
	void open() throws Exception {
		editor = Workbench.open(Workbench.design("resources", TEXT));
		Workbench.page().activate(editor);
		editor.setActivePage("org.clusterwright.ui.page.services");
		becomes(TEXT);
		Clicks.select("services.outline", "Services", "current");
	}

	@AfterEach
	void close() {
		Workbench.closeEditors();
	}

	private void becomes(String text) {
		Workbench.await(() -> editor.formPage().flatMap(DesignFormPage::state)
				.filter(state -> state.snapshot().design().text().equals(text)).isPresent(),
				() -> editor.source().document().get());
		Workbench.settle();
	}

	private static void enter(String value) {
		Workbench.await(() -> Display.getCurrent().getFocusControl() instanceof Text, "no cell is open");
		FormPagesTest.type((Text) Display.getCurrent().getFocusControl(), value);
		FormPagesTest.press(0, SWT.CR, SWT.CR);
	}

	@Test
	void aTimeoutIsChangedInPlaceAndUndone() {
		Clicks.enter("services.value-op-stop-timeout", "5min");
		becomes(TEXT.replace("30s", "5min"));
		FormPagesTest.press(SWT.CTRL, 'z', 'z');
		becomes(TEXT);
	}

	@Test
	void aMissingParameterLeadsToItsField() {
		DesignFormPage page = editor.formPage().orElseThrow();
		editor.showProblem(page.state().orElseThrow().findings().all().stream()
				.filter(finding -> finding.code() == Code.AGENT_MISUSED).findFirst().orElseThrow());
		enter("/srv/v2");
		becomes(TEXT.replace(" // kept", " target=/srv/v2 // kept"));
	}

	@Test
	void constraintsFollowANewName() {
		FormPagesTest.type(FormPagesTest.field("services.resource-name"), "live");
		FormPagesTest.press(0, SWT.CR, SWT.CR);
		becomes(TEXT.replace(" current ", " live "));
	}

	@Test
	void aServicesResourceHasOneRowAndTheSameForm() {
		assertEquals(List.of("s", "current"), Stream.of(Clicks.item("services.outline", "Services").getItems())
				.map(TreeItem::getText).toList());
		Clicks.select("services.outline", "Services", "s", "systemd postfix");
		Text agent = Workbench.find(Text.class, "services.resource-agent");
		Workbench.await(() -> agent.isVisible() && agent.getText().equals("systemd:postfix"), agent::getText);
		Table values = Workbench.find(Table.class, "services.parameters");
		assertFalse(values.isVisible());
		assertFalse(Workbench.look(Text.class, "services.value-params-link").orElseThrow().isVisible());
		Clicks.showUnsetFields(Workbench.find(Composite.class, "services.form"));
		assertEquals(List.of("monitor-timeout"), Stream.of(values.getItems()).map(row -> row.getText())
				.filter(name -> name.matches("unit|.*-timeout")).toList());
		Text filter = FormPagesTest.field("services.parameters.filter");
		FormPagesTest.type(filter, "stop-t");
		FormPagesTest.press(0, SWT.CR, SWT.CR);
		Workbench.await(() -> !filter.isFocusControl(), "Enter stays in the filter");
		enter("5min");
		Workbench.await(() -> editor.document().get().contains("stop-timeout 5min"), editor.document()::get);
	}
}
