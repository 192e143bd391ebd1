#include "base/os/build_id.h"

#include <elf.h>
#include <link.h>

#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>

namespace lockstep {
namespace {

std::uint32_t BuildIdIn(std::span<const std::byte> notes, std::size_t alignment) {
  const auto aligned = [alignment](std::size_t at) {
    return (at + alignment - 1) / alignment * alignment;
  };
  Elf64_Nhdr note{};
  for (std::size_t at = 0; at + sizeof(note) <= notes.size();) {
    std::memcpy(&note, &notes[at], sizeof(note));
    const std::size_t content = aligned(at + sizeof(note) + note.n_namesz);
    if (std::uint32_t id = 0; note.n_type == NT_GNU_BUILD_ID &&
                              note.n_namesz == sizeof(ELF_NOTE_GNU) &&
                              note.n_descsz >= sizeof(id)) {
      std::memcpy(&id, &notes[content], sizeof(id));
      return std::byteswap(id);
    }
    at = aligned(content + note.n_descsz);
  }
  return 0;
}

int ReadBuildId(dl_phdr_info* object, std::size_t /*size*/, void* result) {
  auto& id = *static_cast<std::uint32_t*>(result);
  for (const Elf64_Phdr& segment : std::span(object->dlpi_phdr, object->dlpi_phnum)) {
    if (segment.p_type == PT_NOTE && id == 0) {
      const auto* notes = std::bit_cast<const std::byte*>(object->dlpi_addr + segment.p_vaddr);
      id = BuildIdIn({notes, segment.p_memsz}, segment.p_align == 8 ? 8 : 4);
    }
  }
  return 1;  // the first object is the program
}

}  // namespace

std::uint32_t ShortBuildId() {
  std::uint32_t id = 0;
  dl_iterate_phdr(ReadBuildId, &id);
  return id;
}

}  // namespace lockstep
