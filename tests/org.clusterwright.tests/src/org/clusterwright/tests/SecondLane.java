package org.clusterwright.tests;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** Maven runs these test classes in a second JVM, beside the others. They are the ones that mostly wait for other programs; both lanes should take about equally long. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag("second-lane")
public @interface SecondLane {
}
