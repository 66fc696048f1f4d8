//! The products that a leaf names, as chips that run their models.

use super::class::{self, PA_EC, PA_EL, PC_EL};
use super::leaf::Card;
use super::params::Settings;
use super::target::PacelcTarget;
use database_models::Product;
use diagram_kit::summary::draw_label;
use i18n::tr;
use scene::metrics::text_width;
use scene::{Anchor, Color, Hit, Point, Rect, Scene, Style, TextStyle};

/// The height of a row of chips.
pub const HEIGHT: f32 = 22.0;
const CHIP_GAP: f32 = 4.0;
const TEXT: TextStyle = TextStyle::new(13.0).middle();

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
pub fn draw(card: &Card, room: Rect, is_centered: bool, settings: &Settings, scene: &mut Scene) {
    let style = if is_centered { TEXT } else { TEXT.anchor(Anchor::Start) };
    // The titles of the summary, which is centred, and of a short run name only the leaf's choice.
    let products = named(card, !is_centered && !settings.is_short());
    if card.leaf.examples.renamed(scene).is_some() {
        draw_label(scene, room, (&card.leaf.examples, &[]), style);
    } else if card.is_chosen() && settings.has_product() {
        let name = settings.product.db.label();
        let short = name.split(' ').next().unwrap_or(name);
        let room = room.inset(if is_centered { -3.0 } else { 0.0 }, 0.0);
        scene.fit_text(room, &[&tr!("{name} model"), name, short], style);
    } else if settings.has_product() {
        draw_generic_store(card, room, style, scene);
    } else if card.is_chosen() && !settings.is_generic() {
        let store = settings.store;
        let rect = scene.fit_text(room, &class::store_names(store), style);
        scene.add_hit(Hit::pointer_only(PacelcTarget::Store(store.id()), store.label(), rect));
    } else if !products.is_empty() {
        draw_chips(products, room, is_centered, scene);
    } else if card.class == PC_EL {
        let wordings = [tr!("Lagging replicas refuse reads"), tr!("May refuse reads")];
        scene.fit_text(room, &wordings[usize::from(is_centered)..], style.muted());
    } else {
        draw_generic_store(card, room, style, scene);
    }
}

fn draw_generic_store(card: &Card, room: Rect, style: TextStyle, scene: &mut Scene) {
    let [name, short] = class::store_names(class::representative(card.class));
    scene.fit_text(room, &[&tr!("Generic: {name}"), name, short], style.muted());
}

/// Draws chips in a row, or in a column if `room` is narrow and high. A low row drops those that
/// do not fit.
fn draw_chips(products: &[Product], room: Rect, is_centered: bool, scene: &mut Scene) {
    let width = |it: &Product| (text_width(it.label(), TEXT.font) + 13.0).min(room.w - 2.0);
    let total = products.iter().map(|it| width(it) + CHIP_GAP).sum::<f32>() - CHIP_GAP;
    let is_column = room.h >= 2.0 * HEIGHT && total > room.w - 2.0 * CHIP_GAP;
    let mut x = if is_centered { (room.center().x - total / 2.0).max(room.x) } else { room.x };
    for (index, product) in products.iter().enumerate() {
        let (half, name) = (width(product) / 2.0, product.label());
        let center = match is_column {
            true => room.row(index, products.len(), 0.0).center(),
            false => Point::new(x + half, room.center().y),
        };
        let chip = Rect::around(center, half, HEIGHT / 2.0 - 1.0);
        if chip.right() <= room.right() + CHIP_GAP {
            scene.rect(chip, chip.h / 2.0, Style::stroke(Color::Gray, 1.0).filled(Color::Surface));
            scene.text_middle(center, name, TEXT);
            let label =
                tr!("Run the model of {product}. This card shows a generic store.", product = name);
            scene.add_hit(Hit::pointer_only(PacelcTarget::Product(product.id()), label, chip));
        }
        x += chip.w + CHIP_GAP;
    }
}
