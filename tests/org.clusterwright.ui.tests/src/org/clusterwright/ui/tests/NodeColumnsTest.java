package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.remote.ui.status.StatusView;
import org.clusterwright.status.StatusTable;
import org.clusterwright.status.StatusTable.Cell;
import org.clusterwright.status.StatusTable.Row;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Shell;
import org.eclipse.swt.widgets.Table;
import org.eclipse.swt.widgets.TableColumn;
import org.junit.jupiter.api.Test;

/** The table of the Status view with more nodes than the recorded clusters have. */
class NodeColumnsTest {
	private static final List<String> NODES = List.of("node1", "node2", "arbiter", "spare");

	@Test
	void fourNodesStayInSightIfTheirWordsFit() throws ReflectiveOperationException {
		Shell shell = new Shell(Workbench.window().getShell());
		try {
			show(shell, new StatusTable(NODES, List.of(row("Services", "files, web, 11 running"),
					row("Fence devices of the node", "up 12 min, load 0.1"))));
			Table table = (Table) shell.getChildren()[0];
			for (int characters = 72; characters <= 100; characters += 4) {
				table.setSize(new PixelConverter(table).convertWidthInCharsToPixels(characters), 400);
				int used = Stream.of(table.getColumns()).mapToInt(TableColumn::getWidth).sum();
				assertTrue(used <= table.getClientArea().width, used + " in " + table.getClientArea());
			}
		} finally {
			shell.dispose();
		}
	}

	private static Row row(String label, String text) {
		return new Row(label, null, label, Collections.nCopies(NODES.size(), new Cell(text, Optional.empty())));
	}

	/** The class is not public. */
	private static void show(Composite parent, StatusTable status) throws ReflectiveOperationException {
		Class<?> type = StatusView.class.getClassLoader().loadClass(StatusView.class.getPackageName() + ".NodeColumns");
		Constructor<?> constructor = type.getDeclaredConstructor(Composite.class);
		constructor.setAccessible(true);
		Method show = type.getDeclaredMethod("show", StatusTable.class);
		show.setAccessible(true);
		show.invoke(constructor.newInstance(parent), status);
	}
}
