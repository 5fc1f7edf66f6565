//! The public items of `consistory-export`.

paths!(consistory_export::svg: Animation chart embed_font schematic);

use consistory_export as api;

fn root() {
    variants!(api::Format: Trace Shiviz Mermaid SpaceTime Slides);
    methods!(api::Format: check);
}

fn svg() {
    methods!(api::svg::Animation<'_>: new frame);
    methods!(api::svg::Colours: from_style_sheet fill);
    methods!(api::svg::Slides<'_>: WIDTH HEIGHT new arranged steps file_stem frame step);
    methods!(api::svg::Snapshot: VIEWPORT of focus description figure svg thumbnail);
}
