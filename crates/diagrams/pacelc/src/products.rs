//! The products that a leaf names, each of which runs its model on a click.

use super::class::{self, PA_EC, PA_EL, PC_EL};
use super::leaf::Card;
use super::params::Settings;
use super::target::PacelcTarget;
use database_models::Product;
use diagram_kit::summary::draw_label;
use i18n::tr;
use scene::metrics::text_width;
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};

/// The height of a row of names.
pub const HEIGHT: f32 = 20.0;
const GAP: f32 = 14.0;
const TEXT: TextStyle = TextStyle::new(13.0).middle().muted();

/// Returns the products to name. They make the leaf's choice, and if possible the other one too.
/// Below a title that `has_class`, they must make both.
fn named(card: &Card, has_class: bool) -> &'static [Product] {
    match (card.class, card.leaf.partitioned) {
        (PC_EL, true) => &[],
        (PA_EC, true) if has_class => &[],
        // Their settings can make them PA/EC. Even then, their minority side is not available.
        (PA_EC, false) => &[Product::MongoDb, Product::Kafka],
        (PA_EL, false) => &[Product::Cassandra],
        _ => card.leaf.products,
    }
}

/// Draws a card's products into `room`. A card that shows the run of a product, or of a store that
/// the switches do not select, names only that. Beside a product, a card names its generic store.
pub fn draw(card: &Card, room: Rect, has_class: bool, settings: &Settings, scene: &mut Scene) {
    let products = named(card, has_class);
    if card.leaf.examples.renamed(scene).is_some() {
        draw_label(scene, room, (&card.leaf.examples, &[]), TEXT);
    } else if card.is_chosen() && settings.has_product() {
        let name = settings.product.db.label();
        let short = name.split(' ').next().unwrap_or(name);
        scene.fit_text(room.inset(-3.0, 0.0), &[&tr!("{name} model"), name, short], TEXT);
    } else if settings.has_product() {
        draw_generic_store(card, room, scene);
    } else if card.is_chosen() && !settings.is_generic() {
        let store = settings.store;
        let rect = scene.fit_text(room, &class::store_names(store), TEXT);
        scene.add_hit(Hit::pointer_only(PacelcTarget::Store(store.id()), store.label(), rect));
    } else if !products.is_empty() {
        draw_names(products, room, scene);
    } else if card.class == PC_EL {
        let wordings = [tr!("Lagging replicas refuse reads"), tr!("May refuse reads")];
        scene.fit_text(room, &wordings, TEXT);
    } else {
        draw_generic_store(card, room, scene);
    }
}

fn draw_generic_store(card: &Card, room: Rect, scene: &mut Scene) {
    let [name, short] = class::store_names(class::representative(card.class));
    scene.fit_text(room, &[&tr!("Generic: {name}"), name, short], TEXT);
}

/// Writes names in a row, or in a column if `room` is too narrow for that. Each is underlined like
/// a link.
fn draw_names(products: &[Product], room: Rect, scene: &mut Scene) {
    let width = |it: &Product| text_width(it.label(), TEXT.font);
    let total = products.iter().map(|it| width(it) + GAP).sum::<f32>() - GAP;
    let mut x = room.center().x - total / 2.0;
    for (index, product) in products.iter().enumerate() {
        let (half, name) = (width(product) / 2.0, product.label());
        let center = match total > room.w && room.h >= 2.0 * HEIGHT {
            true => room.row(index, products.len(), 0.0).center(),
            false => Point::new(x + half, room.center().y),
        };
        scene.text_middle(center, name, TEXT);
        let underline = Style::stroke(Color::Line, 1.0);
        scene.line(center.offset(-half, 8.5), center.offset(half, 8.5), underline);
        let label =
            tr!("Run the model of {product}. This card shows a generic store.", product = name);
        let rect = Rect::around(center, half + 3.0, HEIGHT / 2.0);
        scene.add_hit(Hit::pointer_only(PacelcTarget::Product(product.id()), label, rect));
        x += 2.0 * half + GAP;
    }
}
