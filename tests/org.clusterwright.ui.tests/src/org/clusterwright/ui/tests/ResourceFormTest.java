package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.model.findings.Code;
import org.clusterwright.ui.editor.DesignEditor;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.eclipse.swt.SWT;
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
			    service s { start systemd postfix }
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
		Table values = Workbench.find(Table.class, "services.parameters");
		values.setSelection(Stream.of(values.getItems()).filter(row -> row.getText(1).equals("30s")).findFirst().get());
		Workbench.await(() -> values.setFocus() && values.isFocusControl(), "no focus");
		FormPagesTest.press(0, SWT.F2, (char) 0);
		enter("5min");
		becomes(TEXT.replace("30s", "5min"));
		FormPagesTest.press(SWT.CTRL, 'z', 'z');
		becomes(TEXT);
	}

	@Test
	void aMissingParameterLeadsToItsRow() {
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
		Table values = Workbench.find(Table.class, "services.parameters");
		Workbench.await(() -> values.isVisible() && values.getItem(0).getText(1).equals("systemd"), "another form");
		Text filter = FormPagesTest.field("services.parameters.filter");
		FormPagesTest.type(filter, "stop-t");
		FormPagesTest.press(0, SWT.CR, SWT.CR);
		Workbench.await(() -> !filter.isFocusControl(), "Enter stays in the filter");
		enter("5min");
		Workbench.await(() -> editor.document().get().contains("stop-timeout 5min"), editor.document()::get);
	}
}
