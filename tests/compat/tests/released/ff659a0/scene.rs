//! The public items of `consistory-scene`.

paths!(consistory_scene: ColourScheme Explanation FeaturedPath KeyRingGeometry LARGE_CLUSTER_MIN LargeCluster
    LegendEntry LineStyle Metric NodeGlyph NodeStyle Placement PlotPoint QuorumProgress Severity StripKind Widget
    diagram figure grid_width sort_by_number);
paths!(consistory_scene::diagram: Alert Anchor Arrow Block CardDetail Chart Chip Chips Diagram Frame Gestures Graph
    Input Label LanePoint Lanes Region Ring Stroke Table Tree);
paths!(consistory_scene::figure: Align BadgePlace CardHeading CellMetrics Drawing Figure Font HINT_HEIGHT_MIN Ink Item
    LABELLED_MESSAGES_MAX LaneControl Layout LinkKind MARGIN_TOP MESSAGE_LABEL_HEIGHT PartitionLine Shape TextLine
    Variant Viewport partition_lines place_message_label);
paths!(consistory_scene::layout: on_circle);

use consistory_scene as api;

fn diagram() {
    methods!(api::diagram::Alert: new);
    let _ = api::diagram::Alert::marking as fn(_, std::iter::Empty<api::diagram::Anchor>) -> _;
    let _ = api::diagram::Alert::reworded as fn(_, fn(_) -> _) -> _;
    variants!(api::diagram::Anchor: Process(0) Key(0));
    methods!(api::diagram::Arrow: bent flowing headless);
    let _ = api::diagram::Arrow::new as fn(api::diagram::Anchor, api::diagram::Anchor, _) -> _;
    let _ = api::diagram::Arrow::label as fn(_, api::diagram::Chip) -> _;
    methods!(api::diagram::Block: cluster clients space width height weight padded);
    let _ = api::diagram::Block::of as fn(api::diagram::Block) -> _;
    let _ = api::diagram::Block::row as fn(std::iter::Empty<api::diagram::Block>) -> _;
    let _ = api::diagram::Block::column as fn(std::iter::Empty<api::diagram::Block>) -> _;
    let _ = api::diagram::Block::either as fn(api::diagram::Block, api::diagram::Block) -> _;
    let _ = api::diagram::Block::processes as fn(std::iter::Empty<_>) -> _;
    let _ = api::diagram::Block::list as fn(std::iter::Empty<api::diagram::Block>) -> _;
    let _ = api::diagram::Block::outlined as fn(_, String, _) -> _;
    variants!(api::diagram::CardDetail: Full Heading Name);
    methods!(api::diagram::Chart: bar dot);
    let _ = api::diagram::Chart::new as fn(String, _, _, _) -> _;
    let _ = api::diagram::Chart::line as fn(_, _, std::iter::Empty<_>) -> _;
    let _ = api::diagram::Chart::label as fn(_, _, api::diagram::Chip) -> _;
    methods!(api::diagram::Chip: new from_cell tone bare tinted solid dashed faint struck bar strong title subject);
    let _ = api::diagram::Chip::plain as fn(u8) -> _;
    let _ = api::diagram::Chip::key as fn(_, String) -> _;
    let _ = api::diagram::Chip::mentioned_as as fn(_, String) -> _;
    methods!(api::diagram::Chips: heading when_empty omitted keeping_last);
    let _ = api::diagram::Chips::new as fn(String, std::iter::Empty<_>) -> _;
    methods!(api::diagram::Diagram: cards note toned_note alert alert_sentence);
    let _ = api::diagram::Diagram::new as fn(api::diagram::Block) -> _;
    let _ = api::diagram::Diagram::arrows as fn(_, std::iter::Empty<_>) -> _;
    let _ = api::diagram::Diagram::region as fn(_, Option<api::diagram::Region>) -> _;
    methods!(api::diagram::Frame: tone linked_at_card);
    let _ = api::diagram::Frame::card as fn(_, api::diagram::Block) -> _;
    let _ = api::diagram::Frame::titled as fn(String, _, api::diagram::Block) -> _;
    methods!(api::diagram::Gestures: new click);
    methods!(api::diagram::Graph: new with_headroom arrow);
    let _ = api::diagram::Graph::node as fn(_, String, _, _) -> _;
    methods!(api::diagram::Input: new);
    methods!(api::diagram::Label: new heading large tone);
    let _ = api::diagram::Label::key as fn(_, String) -> _;
    methods!(api::diagram::Lanes: linked_at_cards card_lane tick caption_gutter set_present event remark span message
        lost_message accept);
    let _ = api::diagram::Lanes::space_time as fn(String, _, _) -> _;
    let _ = api::diagram::Lanes::timeline as fn(String, _, _) -> _;
    let _ = api::diagram::Lanes::lane as fn(_, api::diagram::Chip) -> _;
    let _ = api::diagram::Lanes::cut as fn(_, std::iter::Empty<_>, _, _) -> _;
    methods!(api::diagram::Region: dashed banded_above banded_below);
    let _ = api::diagram::Region::new as fn(std::iter::Empty<api::diagram::Anchor>, _, _) -> _;
    methods!(api::diagram::Ring: new node dot key arc chord centre);
    methods!(api::diagram::Stroke: FAINT thin thick dashed);
    methods!(api::diagram::Table: elastic when_empty or_narrower);
    let _ = api::diagram::Table::new as fn(String, std::iter::Empty<_>) -> _;
    let _ = api::diagram::Table::push as fn(_, std::iter::Empty<Option<api::diagram::Chip>>) -> _;
    let _ = api::diagram::Table::highlight_last as fn(_, Option<api::Tone>) -> _;
    methods!(api::diagram::Tree: card edge edge_label outline leaf_width);
    let _ = api::diagram::Tree::chip as fn(String, _) -> _;
    let _ = api::diagram::Tree::dot as fn(String) -> _;
    let _ = api::diagram::Tree::children as fn(_, std::iter::Empty<_>) -> _;
    let _ = api::diagram::Tree::caption as fn(_, api::diagram::Chip) -> _;
}

fn figure() {
    methods!(api::figure::Align: anchor);
    exact_variants!(api::figure::Align: Start Middle End);
    variants!(api::figure::BadgePlace: Name Role Below Edge);
    methods!(api::figure::CardHeading: BADGE_PADDING fit lines);
    fields!(api::figure::CardHeading: role is_role_raised badge badge_place);
    fields!(api::figure::CellMetrics: row cell_min character padding gap);
    methods!(api::figure::Drawing: of_topology of_link_faults of_partition);
    fields!(api::figure::Drawing: items scale description covered controls inputs);
    methods!(api::figure::Figure: compact new defects);
    fields!(api::figure::Figure: layout drawing);
    methods!(api::figure::Font: baseline REGULAR sized line_height advance width truncate wrap);
    fields!(api::figure::Font: size is_bold);
    methods!(api::figure::Ink: token);
    variants!(api::figure::Ink: Paper Panel Card Line LineStrong Text Soft Faint Focus Tone(0) Upon(0));
    fields!(api::figure::Item: key origin bounds shapes texts title subject);
    fields!(api::figure::LaneControl: area click drags hint);
    methods!(api::figure::Layout: cards_only glyph arc rect route boxes overlaps_content card_at);
    fields!(api::figure::Layout: width height note_top scale variant ring is_ring is_cluster cards clients);
    methods!(api::figure::LinkKind: sample);
    variants!(api::figure::LinkKind: Neighbours Cut Flapping Late Partition);
    fields!(api::figure::PartitionLine: points);
    methods!(api::figure::Shape: route arrowhead);
    fields!(api::figure::Shape: path fill stroke stroke_opacity dashes);
    fields!(api::figure::TextLine: text baseline font align ink has_halo);
    methods!(api::figure::Variant: ALL class is_roomy card_size inset arc glyph cells);
    variants!(api::figure::Variant: Full Medium Compact Mini Tiny Heading Name);
    methods!(api::figure::Viewport: new scaled scrolling);
    fields!(api::figure::Viewport: width height scale may_scroll);
}

fn root() {
    exact_variants!(api::Arg: Number(0) Process(0) Time(0) Plain(0) Word(0) Text(0));
    methods!(api::Cell: uncommitted);
    exact_variants!(api::CheckState: Holds Violated(step time nodes) Reached NotYet);
    exact_variants!(api::Emphasis: Plain Tentative Strong);
    exact_variants!(api::Expectation: Always Sometimes Eventually);
    exact_variants!(api::Fate: Travelling Doomed(at) Held(since));
    methods!(api::FeaturedPath: new);
    fields!(api::FeaturedPath: nodes note);
    methods!(api::KeyRing: geometry);
    methods!(api::KeyRingGeometry: sample);
    exact_variants!(api::LineStyle: Thin Thick Dashed Dots);
    exact_variants!(api::LogKind: Entries Records);
    exact_variants!(api::MarkKind: Leader Fault Network Client Finding Milestone Commit Loss);
    methods!(api::Metric: formatted);
    exact_variants!(api::NodeGlyph: Point Hollow Full Small Cross Gap);
    exact_variants!(api::OperationState: Pending Ok Failed Unknown);
    exact_variants!(api::Placement: Rows(0) Ring(0) At(0));
    methods!(api::Rect: from_top_left right bottom around_points union encloses expanded translated scaled);
    methods!(api::Route: control_points);
    methods!(api::Scene: positions);
    exact_variants!(api::Severity: Setback Damage);
    exact_variants!(api::Shape: Circle Square Diamond Triangle Hexagon);
    exact_variants!(api::Sign: None Plus Minus);
    exact_variants!(api::Status: Up Crashed Paused Absent);
    methods!(api::Strip: CELLS_MAX);
    methods!(api::StripKind: description_key);
    exact_variants!(api::StripKind: Log Queue(0) Set(0));
    exact_variants!(api::Subject: Node(0) Entry(0 1) Operation(0));
    methods!(api::Tone: index);
    exact_variants!(api::Tone: Neutral Muted Epoch(0) Good Bad Warning Client);
    exact_variants!(api::Widget: Plot(0) Join(0) Figures(0) Offers(0) Editors(0) Table(0) Paste(says keyword most));
}
