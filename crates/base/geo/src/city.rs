//! The cities that host cloud regions, with their coordinates.

use crate::Coordinates;
use i18n::tr;

/// A city in which a cloud provider has a region.
#[derive(Debug, PartialEq)]
pub struct City {
    /// The IATA code of the city or its airport, as used in links: `sin`.
    pub id: &'static str,
    /// The English name, which is the key of a message.
    pub name: &'static str,
    /// The coordinates of the city, not of a data centre.
    pub coordinates: Coordinates,
    /// The providers' names for their regions in this city, in lower case and separated by `|`.
    regions: &'static str,
}

const fn city(
    id: &'static str,
    name: &'static str,
    (latitude, longitude): (f64, f64),
    regions: &'static str,
) -> City {
    City { id, name, coordinates: Coordinates::new(latitude, longitude), regions }
}

/// All known cities, grouped by continent and ordered roughly from west to east.
pub static CITIES: &[City] = &[
    city("sea", tr!(const "Seattle"), (47.6062, -122.3321), "west us 2|westus2"),
    city("sfo", tr!(const "San Francisco"), (37.7749, -122.4194), "west us|westus|us-west-1"),
    city("pdx", tr!(const "Oregon"), (45.84, -119.70), "us-west-2|us-west1"),
    city("cmh", tr!(const "Ohio"), (39.9612, -82.9988), "us-east-2"),
    city(
        "iad",
        tr!(const "Virginia"),
        (38.95, -77.45),
        "n. virginia|east us|eastus|us-east-1|us-east4",
    ),
    city("nyc", tr!(const "New York"), (40.7128, -74.0060), ""),
    city("yul", tr!(const "Montreal"), (45.5019, -73.5674), "ca-central-1|northamerica-northeast1"),
    city(
        "sao",
        tr!(const "São Paulo"),
        (-23.5505, -46.6333),
        "sao paulo|brazil south|brazilsouth|sa-east-1|southamerica-east1",
    ),
    city(
        "dub",
        tr!(const "Dublin"),
        (53.3498, -6.2603),
        "ireland|north europe|northeurope|eu-west-1",
    ),
    city("lon", tr!(const "London"), (51.5074, -0.1278), "uk south|uksouth|eu-west-2|europe-west2"),
    city(
        "par",
        tr!(const "Paris"),
        (48.8566, 2.3522),
        "france central|francecentral|eu-west-3|europe-west9",
    ),
    city("ams", tr!(const "Amsterdam"), (52.3676, 4.9041), "west europe|westeurope|europe-west4"),
    city(
        "fra",
        tr!(const "Frankfurt"),
        (50.1109, 8.6821),
        "germany west central|germanywestcentral|eu-central-1|europe-west3",
    ),
    city(
        "sto",
        tr!(const "Stockholm"),
        (59.3293, 18.0686),
        "sweden central|swedencentral|eu-north-1",
    ),
    city(
        "jnb",
        tr!(const "Johannesburg"),
        (-26.2041, 28.0473),
        "south africa north|southafricanorth|africa-south1",
    ),
    city("cpt", tr!(const "Cape Town"), (-33.9249, 18.4241), "af-south-1"),
    city("bom", tr!(const "Mumbai"), (19.0760, 72.8777), "ap-south-1|asia-south1"),
    city("pnq", tr!(const "Pune"), (18.5204, 73.8567), "central india|centralindia"),
    city(
        "sin",
        tr!(const "Singapore"),
        (1.3521, 103.8198),
        "southeast asia|southeastasia|ap-southeast-1|asia-southeast1",
    ),
    city(
        "hkg",
        tr!(const "Hong Kong"),
        (22.3193, 114.1694),
        "east asia|eastasia|ap-east-1|asia-east2",
    ),
    city(
        "sel",
        tr!(const "Seoul"),
        (37.5665, 126.9780),
        "korea central|koreacentral|ap-northeast-2|asia-northeast3",
    ),
    city(
        "tyo",
        tr!(const "Tokyo"),
        (35.6895, 139.6917),
        "japan east|japaneast|ap-northeast-1|asia-northeast1",
    ),
    city(
        "syd",
        tr!(const "Sydney"),
        (-33.8688, 151.2093),
        "australia east|australiaeast|ap-southeast-2|australia-southeast1",
    ),
];

impl City {
    /// Returns the city that has this id or name, or that hosts the cloud region with this name.
    #[must_use]
    pub fn find(name: &str) -> Option<&'static Self> {
        let name = name.trim().to_ascii_lowercase();
        let matches_name = |city: &&City| {
            city.id == name
                || city.name.eq_ignore_ascii_case(&name)
                || (!name.is_empty() && city.regions.split('|').any(|region| region == name))
        };
        CITIES.iter().find(matches_name)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_city_is_found_by_any_of_its_names() {
        for name in ["sin", "Singapore", "Southeast Asia", " ap-southeast-1 "] {
            assert_eq!(City::find(name).map(|city| city.id), Some("sin"), "{name}");
        }
        assert_eq!(City::find("").map(|city| city.id), None);
        assert_eq!(City::find("Atlantis").map(|city| city.id), None);
    }

    #[test]
    fn names_are_unique() {
        let mut names: Vec<_> = CITIES
            .iter()
            .flat_map(|city| {
                let city_names = [city.id.to_owned(), city.name.to_lowercase()];
                let regions = city.regions.split('|').filter(|name| !name.is_empty());
                city_names.into_iter().chain(regions.map(str::to_owned))
            })
            .collect();
        let count = names.len();
        names.sort();
        names.dedup();
        assert_eq!(names.len(), count);
    }
}
