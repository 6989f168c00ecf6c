package io.nemcon.benchmarks.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

class BarChartTest {

    @Test
    void barsAreAsHighAsTheirValuesAndAMissingOneIsLeftOut() throws Exception {
        BarChart chart = new BarChart(
                "A & <B>",
                "tps",
                List.of("one", "two"),
                List.of(
                        new BarChart.Group("1 thread", List.of(100.0, 50.0)),
                        new BarChart.Group("8 threads", List.of(Double.NaN, 25.0))));

        NodeList rects = rects(chart);
        int legend = 2;
        assertThat(rects.getLength()).isEqualTo(legend + 3);
        double highest = height(rects, legend);
        assertThat(height(rects, legend + 1)).isEqualTo(highest / 2);
        assertThat(height(rects, legend + 2)).isEqualTo(highest / 4);
    }

    @Test
    void aLongNameInTheLegendHasRoom() throws Exception {
        BarChart chart = new BarChart("", "tps", List.of("n".repeat(30), "short", "last"), List.of());

        NodeList rects = rects(chart);
        double first = number(rects, 0, "x");
        double second = number(rects, 1, "x");
        double third = number(rects, 2, "x");

        assertThat(second - first).isGreaterThan(30 * 6 + number(rects, 0, "width"));
        assertThat(third - second).isLessThan(second - first);
    }

    @Test
    void theChartIsAsWideAsItsLegend() throws Exception {
        NodeList rects = rects(new BarChart("", "tps", Collections.nCopies(8, "n".repeat(20)), List.of()));

        String box = rects.item(0).getOwnerDocument().getDocumentElement().getAttribute("viewBox");

        assertThat(Double.parseDouble(box.split(" ", -1)[2])).isGreaterThan(number(rects, 7, "x") + 20 * 6);
    }

    private static NodeList rects(BarChart chart) throws Exception {
        Document svg = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(chart.svg().getBytes(StandardCharsets.UTF_8)));
        return svg.getElementsByTagName("rect");
    }

    private static double height(NodeList rects, int index) {
        return number(rects, index, "height");
    }

    private static double number(NodeList rects, int index, String attribute) {
        return Double.parseDouble(((Element) rects.item(index)).getAttribute(attribute));
    }
}
