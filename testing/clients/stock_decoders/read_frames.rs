use std::io::Read;

mod dispatch;

fn main() {
    let mut input = Vec::new();
    std::io::stdin().read_to_end(&mut input).unwrap();
    let mut rest = &input[..];
    while !rest.is_empty() {
        let (frame, later) = rest.split_at(u32::from_be_bytes(rest[..4].try_into().unwrap()) as usize);
        let field = |at: usize| u16::from_le_bytes([frame[at], frame[at + 1]]);
        println!("{}", dispatch::decode(frame, field(8), field(6), field(12)));
        rest = later;
    }
}
