//! The public items of `consistory-scene`.

paths!(consistory_scene: LogContent chart);
paths!(consistory_scene::chart: Axis Bar Mark Rendering SERIES_MAX Series Sparkline Style round_numbers);
paths!(consistory_scene::diagram: Amount Arrangement Boundary Bracket Coordinator Cut Entry EntryLabel Fan FanRow
    LaneEvent LaneMessage Leaf Log Logs Mesh Peer Pipeline PipelineLine Remark Replica Replicas Schedule ScheduleLine
    Seats SpaceTime Tie Tiles Trie);
paths!(consistory_scene::figure: Face Focus Link Mark Sprite Target TimerMark Transition Vocabulary register_contours
    schematic);
paths!(consistory_scene::figure::schematic: Label Schematic Style);

use super::any;
use consistory_scene as api;

fn chart() {
    fields!(api::chart::Axis: title categories);
    methods!(api::chart::Axis: numbers categories);
    fields!(api::chart::Bar: rect ink opacity);
    fields!(api::chart::Rendering: bounds axes bars marks);
    methods!(api::chart::Sparkline: VIEW_BOX new);
    variants!(api::chart::Style: Heading Note Bars Cells(0) Band(0) Line Steps Markers);
}

fn diagram() {
    methods!(api::diagram::Amount: upright number solid pending);
    variants!(api::diagram::Arrangement: Rows Ring);
    methods!(api::diagram::Block: client_names);
    methods!(api::diagram::Boundary: new named mentioned_as);
    methods!(api::diagram::Bracket: mentioned_as);
    methods!(api::diagram::Chip: pale expiring large named);
    methods!(api::diagram::Chip: tag more);
    methods!(api::diagram::Coordinator: new role key);
    methods!(api::diagram::Cut: line);
    methods!(api::diagram::Diagram: arrangement arranged bracket narrowest compared_as compared_as_diagram
        without_badges);
    fields!(api::diagram::Entry: index tone is_committed is_requested is_lost);
    methods!(api::diagram::Entry: new committed or_shorter epoch key);
    variants!(api::diagram::EntryLabel: Command CommandAndEpoch Epoch);
    methods!(api::diagram::FanRow: arrow group);
    methods!(api::diagram::LaneEvent: seats subject);
    methods!(api::diagram::LaneMessage: new lost);
    methods!(api::diagram::Lanes: period follow);
    methods!(api::diagram::Lanes: deadline label_bar record state);
    methods!(api::diagram::Lanes: flight label_trail);
    methods!(api::diagram::Lanes: labelled_span bar);
    methods!(api::diagram::Lanes: ROUND close_up hold quorum lane_of);
    methods!(api::diagram::Leaf: new distance within);
    fields!(api::diagram::Log: id entries seats facts);
    methods!(api::diagram::Log: new);
    fields!(api::diagram::Logs: logs first_index last_index last_request label forgotten boundaries brackets chain
        voters status has_facts idle is_store);
    methods!(api::diagram::Logs: WINDOW new);
    methods!(api::diagram::Mesh: circular wide discs);
    methods!(api::diagram::Peer: new filled number value angular named);
    methods!(api::diagram::Pipeline: stage);
    methods!(api::diagram::PipelineLine: ITEMS_MAX);
    methods!(api::diagram::Remark: new or_shorter strong about);
    methods!(api::diagram::Replica: new value_key);
    methods!(api::diagram::Replicas: group quorums overlap);
    methods!(api::diagram::Ring: peer tag beside);
    methods!(api::diagram::Schedule: new column link with_prompts);
    methods!(api::diagram::ScheduleLine: new error or_longer preferring small);
    methods!(api::diagram::Seats: label);
    methods!(api::diagram::SpaceTime: prepend_lane event message wait cut phase accept);
    methods!(api::diagram::Tie: link pointer trail lost live label);
    methods!(api::diagram::Tiles: new);
    methods!(api::diagram::Trie: new key);
}

fn figure() {
    methods!(api::figure::Drawing: of_partition_label);
    fields!(api::figure::Face: id drawing timer);
    methods!(api::figure::Face: of_card);
    fields!(api::figure::Figure: faces overlay vocabulary);
    methods!(api::figure::Figure: least_compact_width);
    methods!(api::figure::Figure: drawings items items_at face);
    methods!(api::figure::Focus: DIMMED_OPACITY DIMMED_LINE_OPACITY of_caption of_targets dims dims_item dims_message);
    methods!(api::figure::Font: bold);
    methods!(api::figure::Font: WOFF2);
    methods!(api::figure::Ink: is_surface);
    fields!(api::figure::Item: owner);
    methods!(api::figure::Layout: font_scale);
    fields!(api::figure::Link: range tone targets);
    fields!(api::figure::Mark: track position rect is_dot);
    methods!(api::figure::Mark: DOT_RADIUS DOT_OUTLINE);
    methods!(api::figure::Partition: label_place);
    fields!(api::figure::Shape: is_border);
    fields!(api::figure::Sprite: item origin scale opacity visible);
    variants!(api::figure::Target: Process(0) Item(0) Message(0) Partition);
    fields!(api::figure::TextLine: is_upward);
    fields!(api::figure::TimerMark: rect tone);
    methods!(api::figure::TimerMark: is_arc thickness length shape new);
    methods!(api::figure::Track: token tone);
    methods!(api::figure::Transition: DURATION_MS between is_empty sprites);
    methods!(api::figure::Viewport: without_note without_buttons arranged shared is_shared);
    methods!(api::figure::Vocabulary: links add_messages);
    methods!(api::figure::schematic::Label: new with_note);
    fields!(api::figure::schematic::Schematic: width height drawing);
    methods!(api::figure::schematic::Schematic: new frame label node arrow link defects);
    variants!(api::figure::schematic::Style: Solid(0) Outlined(0) Dashed Bare(0));
}

fn root() {
    all_fields!(api::ColourScheme: says looks);
    all_fields!(api::Explanation: claim rule facts source since);
    all_fields!(api::KeyRingGeometry: circle nodes keys names);
    all_fields!(api::LargeCluster: looks nodes);
    all_fields!(api::LegendEntry: letter shape filled tone name says);
    fields!(api::LogContent: index entries);
    methods!(api::LogContent: at starting_at truncating_after);
    fields!(api::Message: content);
    methods!(api::Message: tone);
    all_fields!(api::Metric: name value);
    methods!(api::NodeGlyph: SIZE path);
    all_fields!(api::NodeStyle: says tone sign);
    all_fields!(api::QuorumProgress: have quorum total);
    methods!(api::Scene: sides);
    methods!(api::Text: is_plain arg);
    methods!(api::Tone: nth);
}

fn log_content_of<T>(items: impl IntoIterator<Item = T>, entry: impl Fn(T) -> api::diagram::Entry) {
    let _ = api::LogContent::of::<T>(items, entry);
}

fn mark_members<T>() {
    methods!(api::chart::Mark<T>: area point bar opening labelled);
}

fn rendering_new<T>() {
    let _ = api::chart::Rendering::new::<T>(any(), any(), any(), any());
}

fn rendering_targets<T>() {
    let _ = api::chart::Rendering::targets::<T>(any(), any());
}

fn series_members<T>() {
    methods!(api::chart::Series<T>: new heading note named);
}

fn sparkline_line(samples: impl IntoIterator<Item = (consistory_kernel::Time, impl Into<f64>)>) {
    let _ = api::chart::Sparkline::line(any(), samples);
}

fn sparkline_steps(samples: impl IntoIterator<Item = (consistory_kernel::Time, impl Into<f64>)>) {
    let _ = api::chart::Sparkline::steps(any(), samples);
}

fn amount_new(key: impl Into<String>) {
    let _ = api::diagram::Amount::new(key, any(), any());
}

fn block_across(blocks: impl IntoIterator<Item = impl Into<api::diagram::Block>>) {
    let _ = api::diagram::Block::across(blocks);
}

fn block_down(blocks: impl IntoIterator<Item = impl Into<api::diagram::Block>>) {
    let _ = api::diagram::Block::down(blocks);
}

fn block_cell(chip: impl Into<Option<api::diagram::Chip>>) {
    let _ = api::diagram::Block::cell(chip);
}

fn block_peers(frames: impl IntoIterator<Item = api::diagram::Frame>) {
    let _ = api::diagram::Block::peers(frames);
}

fn bracket_new(members: impl IntoIterator<Item = consistory_kernel::ProcessId>) {
    let _ = api::diagram::Bracket::new(members, any(), any());
}

fn cut_before(ends: impl IntoIterator<Item = u64>) {
    let _ = api::diagram::Cut::before(ends, any());
}

fn diagram_payloads(payloads: impl IntoIterator<Item = (consistory_kernel::MessageId, Vec<api::diagram::Chip>)>) {
    let _ = api::diagram::Diagram::payloads(any(), payloads);
}

fn diagram_receding(messages: impl IntoIterator<Item = consistory_kernel::MessageId>) {
    let _ = api::diagram::Diagram::receding(any(), messages);
}

fn fan_new(rows: impl IntoIterator<Item = api::diagram::FanRow>) {
    let _ = api::diagram::Fan::new(any(), any(), any(), rows);
}

fn fan_heading(heading: impl Into<api::diagram::Block>) {
    let _ = api::diagram::Fan::heading(any(), heading);
}

fn fan_row_new(content: impl Into<api::diagram::Block>) {
    let _ = api::diagram::FanRow::new(any(), content);
}

fn fan_row_bar(bar: impl Into<api::diagram::Block>) {
    let _ = api::diagram::FanRow::bar(any(), bar);
}

fn frame_headline(headline: impl Into<api::diagram::Block>) {
    let _ = api::diagram::Frame::headline(any(), headline);
}

fn frame_value(key: impl Into<String>) {
    let _ = api::diagram::Frame::value(any(), key, any());
}

fn lane_event_new(key: impl Into<String>) {
    let _ = api::diagram::LaneEvent::new(key, any(), any());
}

fn lane_event_remark(remark: impl Into<Option<api::diagram::Chip>>) {
    let _ = api::diagram::LaneEvent::remark(any(), remark);
}

fn lane_message_label(label: impl Into<Option<api::diagram::Chip>>) {
    let _ = api::diagram::LaneMessage::label(any(), label);
}

fn lane_message_in_flight(id: impl Into<Option<consistory_kernel::MessageId>>) {
    let _ = api::diagram::LaneMessage::in_flight(any(), id);
}

fn lanes_rounds(key: impl Into<String>) {
    let _ = api::diagram::Lanes::rounds(key, any());
}

fn mesh_new(peers: impl IntoIterator<Item = api::diagram::Peer>, ties: impl IntoIterator<Item = api::diagram::Tie>) {
    let _ = api::diagram::Mesh::new(peers, ties);
}

fn peer_state(state: impl Into<api::diagram::Chip>) {
    let _ = api::diagram::Peer::state(any(), state);
}

fn pipeline_line_new(key: impl Into<String>, heading: impl Into<api::diagram::Chip>) {
    let _ = api::diagram::PipelineLine::new(key, heading, any(), any());
}

fn replica_badge(wordings: impl IntoIterator<Item = api::Text>) {
    let _ = api::diagram::Replica::badge(any(), wordings, any());
}

fn replica_line(line: impl Into<api::diagram::Block>) {
    let _ = api::diagram::Replica::line(any(), line);
}

fn replica_values(values: impl IntoIterator<Item = api::diagram::Chip>) {
    let _ = api::diagram::Replica::values(any(), values);
}

fn replicas_new(cards: impl IntoIterator<Item = api::diagram::Replica>) {
    let _ = api::diagram::Replicas::new(cards);
}

fn replicas_coordinators(coordinators: impl IntoIterator<Item = api::diagram::Coordinator>) {
    let _ = api::diagram::Replicas::coordinators(any(), coordinators);
}

fn ring_ties(ties: impl IntoIterator<Item = api::diagram::Tie>) {
    api::diagram::Ring::ties(any(), ties);
}

fn seats_new(key: impl Into<String>, members: impl IntoIterator<Item = consistory_kernel::ProcessId>) {
    let _ = api::diagram::Seats::new(key, members, any(), any());
}

fn space_time_new(processes: impl IntoIterator<Item = consistory_kernel::ProcessId>) {
    let _ = api::diagram::SpaceTime::new(processes, any(), any());
}

fn space_time_reserve(places: impl IntoIterator<Item = api::diagram::LanePoint>) {
    api::diagram::SpaceTime::reserve(any(), places);
}

fn tiles_links(links: impl IntoIterator<Item = [String; 2]>) {
    let _ = api::diagram::Tiles::links(any(), links);
}

fn message_layer_marks(progress: impl Fn(&api::Flight) -> f64) {
    api::figure::MessageLayer::marks(any(), progress, any());
}

fn message_layer_dots(progress: impl Fn(&api::Flight) -> f64) {
    api::figure::MessageLayer::dots(any(), any(), progress, any());
}
