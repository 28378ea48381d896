package org.clusterwright.tests.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.clusterwright.core.diagram.SvgPicture;
import org.junit.jupiter.api.Test;

/** The numbers in a picture are written without the formatter, but as it would write them. */
class DecimalsTest {

	@Test
	void agreesWithTheFormatter() throws ReflectiveOperationException {
		Method of = SvgPicture.class.getClassLoader().loadClass("org.clusterwright.core.diagram.Decimals")
				.getDeclaredMethod("of", double.class, int.class);
		of.setAccessible(true);
		List<Double> values = new ArrayList<>(List.of(0.0, -0.0, 1e-4, -0.001, 0.995, 9.995, 1023.95, 1e7, Double.NaN));
		Random random = new Random(1);
		for (int i = -3000; i < 3000; i++) {
			values.add(i / 1000.0);
			values.add(random.nextDouble() * i * i);
		}
		for (double value : values) {
			for (int places = 1; places <= 3; places++) {
				assertEquals(String.format(Locale.ROOT, "%." + places + "f", value), of.invoke(null, value, places));
			}
		}
	}
}
